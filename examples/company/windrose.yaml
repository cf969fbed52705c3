# The machine settings of one server, to try the company without a fleet. "windrose init --servers" writes those of a fleet.
revisions: on
include: gslb.yaml
