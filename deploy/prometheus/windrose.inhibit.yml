# Copy this into alertmanager.yml if Alertmanager gets alerts both from windrose and from windrose.rules.yml. A page of
# windrose then mutes the alert of Prometheus that says the same. No rule mutes an alert of windrose.
#
# The scraped targets need the label "namespace", with the fleet's health.namespace, and the label "team" if windrose's
# alerts have it. Without them nothing is muted, so that no fleet or team can hide the outage of another.
inhibit_rules:
  - source_matchers: [alertname = WindroseIncident, severity != ticket]
    target_matchers: [alertname = WindroseSiteDown]
    equal: [namespace, team, services, site]

  # The page of a failover does not say that users have no address, so it mutes nothing here.
  - source_matchers: [alertname = WindroseIncident, severity != ticket, harm = no_address]
    target_matchers: [alertname = WindroseUsersAffected, kind =~ "service_unhealthy|answers_failing"]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseAnswersFailing]
    target_matchers: [alertname = WindroseUsersAffected, kind =~ "service_unhealthy|answers_failing"]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseZoneUnresolvable]
    target_matchers: [alertname = WindroseUsersAffected, kind = zone_unresolvable]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseNameServersUnreachable]
    target_matchers: [alertname = WindroseUsersAffected, kind = name_servers_unreachable]
    equal: [namespace, team, services]

  # Both alerts have this name, and only that of Prometheus has a kind.
  - source_matchers: [alertname = WindroseRequestsFailing, kind = ""]
    target_matchers: [alertname = WindroseRequestsFailing, kind = requests_failing]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseEndpointsUnconfirmed]
    target_matchers: [alertname = WindroseCannotCheck]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindrosePoolUnreliable]
    target_matchers: [alertname = WindrosePoolsUnreliable]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseLapsedEndpointsAnswered]
    target_matchers: [alertname = WindroseLastEndpoints, kind = lapsed_endpoints_answered]
    equal: [namespace, team, services]
  - source_matchers: [alertname = WindroseDroppedEndpointsAnswered]
    target_matchers: [alertname = WindroseLastEndpoints, kind = dropped_endpoints_answered]
    equal: [namespace, team, services]
