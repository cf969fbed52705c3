#!/bin/sh
# A package calls this to start, restart or stop its service.
exit 0
