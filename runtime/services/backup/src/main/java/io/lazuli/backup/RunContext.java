package io.lazuli.backup;

import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.work.Throttle;

/** What all parts of one backup, check, removal or restore share. */
record RunContext(Destination destination, Tuning tuning, Throttle throttle, Reporter reporter) {}
