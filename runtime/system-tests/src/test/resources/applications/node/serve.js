#!/usr/bin/env node
// A tool of node_modules. It finds its library only if it is started through a real link.
require('../library.js')(require('fs').readFileSync('version.txt', 'utf8'));
