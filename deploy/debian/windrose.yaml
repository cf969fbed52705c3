# yaml-language-server: $schema=/usr/share/doc/windrose/windrose.schema.json
# An example that answers on port 53. Put in your own addresses, sites, endpoints and zones, then restart windrose.
# "man windrose.yaml" has every key.
listen: ["127.0.0.1:53"]

sites:
  fra: { country: DE }
  iad: { country: US }

services:
  web:
    policy: nearest
    pools:
      fra: [192.0.2.10]
      iad: [198.51.100.10]

zones:
  gslb.example:
    records: gslb.example.zone
    steer: { www: web, whoami: whoami }

# Drains, verdicts, and the token of the control API.
state_dir: /var/lib/windrose
