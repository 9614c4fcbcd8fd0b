module.exports = version => require('http').createServer((request, response) => {
  request.resume().on('end', () => response.end(version));
}).listen(process.env.PORT, process.env.HOST);
