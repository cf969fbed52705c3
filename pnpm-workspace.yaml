# In reading order: a package imports only packages above it.
packages:
  - packages/text
  - packages/ip
  - packages/dns
  - packages/zone
  - packages/steering
  - packages/nameserver
  - packages/system
  - packages/geo
  - packages/dns-client
  - packages/health
  - packages/store
  - packages/overrides
  - packages/migrations
  - packages/dnssec
  - packages/agent
  - packages/api
  - packages/messages
  - packages/config
  - packages/importers
  - packages/guarantees
  - packages/fleet
  - packages/answering
  - packages/snapshot
  - packages/what-if
  - packages/dashboard
  - packages/core
  - packages/sources
  - packages/history
  - packages/monitoring
  - packages/drains
  - packages/changes
  - packages/server
  - packages/kubernetes
  - packages/terminal
  - packages/provisioning
  - packages/cli
  - packages/simulator
  - bench

# Tests may import any package.
publicHoistPattern:
  - "@windrose/*"

# Nothing that a dependency brings may run at install time.
allowBuilds:
  "@swc/core": false
  koffi: false
  esbuild: false
  "@parcel/watcher": false

# pnpm refuses versions of the last day, except for these.
minimumReleaseAgeExclude:
  - zod@4.7.4
