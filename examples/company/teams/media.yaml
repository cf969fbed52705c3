# The media team.
services:
  images:
    policy: nearest
    checks: [relaxed]
    pools:
      fra: [192.0.2.104, 192.0.2.105, "2001:db8:1::104", "2001:db8:1::105"]
      iad: [198.51.100.96, 198.51.100.97, "2001:db8:2::96", "2001:db8:2::97"]
      sin: [203.0.113.175, 203.0.113.176, "2001:db8:3::175", "2001:db8:3::176"]

  # Singapore has no IPv6 for video, so its IPv6 clients get another site.
  video:
    policy: nearest
    checks: [standard]
    missing_family: next_site
    pools:
      fra: [192.0.2.106, 192.0.2.107, "2001:db8:1::106", "2001:db8:1::107"]
      iad: [198.51.100.98, 198.51.100.99, 198.51.100.100, "2001:db8:2::98", "2001:db8:2::99", "2001:db8:2::100"]
      sin: [203.0.113.177, 203.0.113.178]

  uploads:
    policy: nearest
    checks: [relaxed]
    pools:
      fra: [192.0.2.108, 192.0.2.109]
      iad: [198.51.100.101, 198.51.100.102]

  # Outside Singapore, the service "mirrors" decides.
  downloads:
    policy: { geo: { areas: { "continent:AS": [sin, fra], default: [fra, sin] } } }
    checks: [relaxed]
    pools:
      fra: { service: mirrors }
      sin: [203.0.113.179, 203.0.113.180]

  mirrors:
    policy: nearest
    checks: [standard]
    pools:
      fra: [192.0.2.110, 192.0.2.111, 192.0.2.112]
      iad: [198.51.100.103, 198.51.100.104]

  # Each site has one fixed machine. More register with a lease.
  thumbnails:
    policy: nearest
    checks: [standard]
    ttl: 15s
    pools:
      fra: [192.0.2.113]
      iad: [198.51.100.105]

  live:
    policy: [nearest, round_robin]
    checks: [urgent]
    ttl: 5s
    pools:
      fra: [192.0.2.114, 192.0.2.115]
      iad: [198.51.100.106, 198.51.100.107, 198.51.100.108, 198.51.100.109, 198.51.100.110]
      sin: [203.0.113.181, 203.0.113.182]

  fonts:
    policy: weighted
    checks: [relaxed]
    pools:
      fra: [192.0.2.116]
      iad: [198.51.100.111]
      sin: [203.0.113.183]

zones:
  gslb.example.com:
    steer:
      images: images
      video: video
      uploads: uploads
      downloads: downloads
      mirrors: mirrors
      thumbnails: thumbnails
      live: live
      fonts: fonts
