- reason: These routes and fields of the first build were deprecated. Only the page on that build showed them.
  facts:
    - "route POST /api/v1/explain: *"
    - "route POST /api/v1/failback: *"
    - "route GET /api/v1/status: response.agent"
    - "route GET /api/v1/status: response.held"
    - "route GET /api/v1/status: response.store"
    - "route GET /api/v1/transitions: response.transitions[].vantage"
    - "route DELETE /api/v1/overrides/{target}: response.override"
    - "*status*: agent"
    - "*status*: agent.*"
    - "*status*: held*"
    - "*status*: store"
    - "*status*: store.*"
    - "*status*agents[].ageSeconds"
    - "*status*agents[].vote"
    - "*status*endpoints[].real"
    - "*status*endpoints[].realReason"
    - "*, override clear *: override"
    - "*, override clear *: override.*"
    - "*, undrain *: override"
    - "*, undrain *: override.*"
    - "*, deploy end *: override"
    - "*, deploy end *: override.*"
    - "*, DELETE /api/v1/overrides/*: override"
    - "*, DELETE /api/v1/overrides/*: override.*"
    - "*, check *: problems[].place*"

- reason: Lines about overrides had this field only for readers of the first build's log. The manual did not show it.
  facts:
    - "*, log override_*: component"

- reason: Only a server of an older release caused these events.
  facts:
    - "log events: readiness_not_sent"
    - "log events: server_lacks_endpoints"
- reason: Browsers keep an address beyond its TTL, so a deploy now waits for them by default.
  facts:
    - 'configuration: services.*.linger: default "0s"'
- reason: A drain follows a rename, so the plan of this one no longer changes what the fleet survives.
  facts:
    - "split files, plan renamed/gslb.yaml --json: losses[]*"
    - "split files, apply *: plan.losses[]*"
