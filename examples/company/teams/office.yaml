# The office team: tools for the staff.
checks:
  ssh: { type: tcp, port: 22, expect_text: SSH-2.0- }
  intranet: { type: http, port: 8080, expect: { body: ok } }

services:
  # The wiki runs only in Frankfurt.
  wiki:
    policy: failover
    checks: [relaxed]
    pools:
      fra: [192.0.2.133, 192.0.2.134]

  git:
    policy: { failover: [fra, iad] }
    checks: [ssh, relaxed]
    pools:
      fra: [192.0.2.135, 192.0.2.136]
      iad: [198.51.100.128]

  vpn:
    policy: nearest
    checks: [ping, ssh]
    pools:
      fra: [192.0.2.137]
      iad: [198.51.100.129]
      sin: [203.0.113.192]

  chat:
    policy: nearest
    checks: [standard]
    pools:
      fra: [192.0.2.138, 192.0.2.139]
      iad: [198.51.100.130, 198.51.100.131, { address: 198.51.100.132, standby: on }]

  helpdesk:
    policy: { failover: [iad, sin] }
    checks: [intranet]
    pools:
      iad: [198.51.100.133]
      sin: [203.0.113.193]

  intranet:
    policy: { failover: [fra, iad] }
    checks: [intranet]
    pools:
      fra: [192.0.2.140]
      iad: [198.51.100.134]

zones:
  gslb.example.com:
    steer:
      wiki: wiki
      git: git
      vpn: vpn
      chat: chat
      helpdesk: helpdesk
      intranet: intranet
