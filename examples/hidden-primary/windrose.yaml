# The zone is edited on a hidden primary, which is not in the NS records. windrose transfers the zone from it, steers
# www to the nearest site, and signs all answers.
#
# Make the keys first, in this folder:
#   (umask 077; windrose keys tsig transfer > transfer.key)
#   windrose keys dnssec generate example.com --dir dnssec-keys
# Every windrose server needs both. The primary needs transfer.key and the files in primary/.
sites:
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE }
  iad: { title: Ashburn, at: [38.95, -77.45], country: US }

checks:
  web: { type: https, host: www.example.com, path: /healthz }

services:
  web:
    policy: nearest
    checks: [web]
    pools:
      fra: [192.0.2.10]
      iad: [198.51.100.10]

zones:
  example.com:
    # While the primary is down, windrose serves its last copy.
    records: { primaries: [203.0.113.5], tsig: transfer.key }
    steer: { www: web }
    # The primary does not sign. To add the DS record, see docs/how-to/sign-a-zone.md.
    dnssec: { keys: dnssec-keys }
