import { CommandFailure, ExitCode, print } from '@windrose/terminal'
import { SHELL_SCRIPTS } from '../completion/shell-scripts.ts'
import * as change from './change.ts'
import { runs, type Verb, type VerbGroup, type VerbLoader } from './define-verb.ts'
import * as fleet from './fleet.ts'
import * as inspect from './inspect.ts'
import * as manage from './manage.ts'
import * as start from './start.ts'

/* Joins each declaration to its action. An action imports the type of its declaration, so the declaration cannot import the action. */

const loadCheck: VerbLoader<typeof start.CHECK> = async ({ live, production, accept }) => {
  if (production) return (await import('../check/check-production.ts')).checkProduction
  if (accept !== undefined) throw new CommandFailure('--accept needs --production', ExitCode.usage)
  if (live !== undefined) return (await import('../check/check-live.ts')).checkLive
  return (await import('../check/check-verb.ts')).check
}

const loadGeoUpdate: VerbLoader<typeof manage.GEO_UPDATE> = async ({ every }) =>
  every === undefined
    ? (await import('../geo/update-geo.ts')).updateGeo
    : (await import('../geo/repeat.ts')).repeatUpdate

const loadSetup: VerbLoader<typeof start.SETUP> = async () => {
  const [{ setup }, { clientOf }] = await Promise.all([
    import('@windrose/provisioning'),
    import('../client/api-options.ts'),
  ])
  return (input) => setup(input, () => clientOf({}).call('GET /api/v1/status', { endpoints: 'off' }))
}

const loadSync: VerbLoader<typeof fleet.FLEET_SYNC> = async () => {
  const [{ sync }, { askZonesWith }] = await Promise.all([
    import('@windrose/provisioning'),
    import('../check/ask-zones.ts'),
  ])
  return (input) => sync(input, askZonesWith(input))
}

const DEMO: Verb = {
  ...runs(start.DEMO, async () => (await import('../demo/run-demo.ts')).runDemo),
  verbs: [
    runs(start.DEMO_KILL, async () => (await import('../demo/change-site.ts')).killSite),
    runs(start.DEMO_HEAL, async () => (await import('../demo/change-site.ts')).healSite),
  ],
}

const NOTIFY: Verb = {
  name: 'notify',
  description: 'test the receivers of notifications',
  verbs: [runs(start.NOTIFY_TEST, async () => (await import('../serve/notify-verb.ts')).testReceivers)],
}

const FLEET: Verb = {
  name: 'fleet',
  description: 'set up, upgrade, add, move and remove servers and agents',
  verbs: [
    runs(fleet.FLEET_SYNC, loadSync),
    runs(fleet.FLEET_ADD, async () => (await import('@windrose/provisioning')).addMachine),
    runs(fleet.FLEET_REMOVE, async () => (await import('@windrose/provisioning')).removeMachine),
    runs(fleet.FLEET_MOVE, async () => (await import('@windrose/provisioning')).moveMachine),
    runs(fleet.FLEET_RECOVER, async () => (await import('@windrose/provisioning')).recover),
    runs(fleet.FLEET_RENEW, async () => (await import('@windrose/provisioning')).renew),
    runs(fleet.FLEET_TRUST, async () => (await import('@windrose/provisioning')).trust),
    runs(fleet.FLEET_DISTRUST, async () => (await import('@windrose/provisioning')).distrust),
  ],
}

const INCIDENT: Verb = {
  name: 'incident',
  description: 'show who was affected by an outage, and for how long',
  verbs: [
    runs(inspect.INCIDENT_LIST, async () => (await import('../incident/incident-verbs.ts')).listIncidents),
    runs(inspect.INCIDENT_SHOW, async () => (await import('../incident/incident-verbs.ts')).showIncident),
  ],
}

const DEPLOY: Verb = {
  name: 'deploy',
  description: 'drain before a deploy, and end that drain after it',
  verbs: [
    runs(change.DEPLOY_BEGIN, async () => (await import('../deploy/deploy-verbs.ts')).beginDeploy),
    runs(change.DEPLOY_END, async () => (await import('../deploy/deploy-verbs.ts')).endDeploy),
  ],
}

const OVERRIDE: Verb = {
  name: 'override',
  description: 'force endpoints up or down, and list or clear overrides',
  verbs: [
    runs(change.OVERRIDE_SET, async () => (await import('../overrides/override-verbs.ts')).setOverride),
    runs(change.OVERRIDE_LIST, async () => (await import('../overrides/override-verbs.ts')).listOverrides),
    runs(change.OVERRIDE_CLEAR, async () => (await import('../overrides/clear-verbs.ts')).clearOverrides),
  ],
}

const ENDPOINT: Verb = {
  name: 'endpoint',
  description: 'add, remove and list endpoints without a reload',
  verbs: [
    runs(change.ENDPOINT_ADD, async () => (await import('../sources/source-verbs.ts')).addEndpoint),
    runs(change.ENDPOINT_REMOVE, async () => (await import('../sources/source-verbs.ts')).removeEndpoint),
    runs(change.ENDPOINT_LIST, async () => (await import('../sources/source-verbs.ts')).showEndpoints),
  ],
}

const SOURCE: Verb = {
  name: 'source',
  description: 'list and retire the sources of endpoints',
  verbs: [
    runs(change.SOURCE_LIST, async () => (await import('../sources/source-verbs.ts')).listSources),
    runs(change.SOURCE_RETIRE, async () => (await import('../sources/source-verbs.ts')).retireSource),
  ],
}

const CONFIG: Verb = {
  name: 'config',
  description: 'show or pull the fleet settings in force',
  verbs: [
    runs(change.CONFIG_SHOW, async () => (await import('../config/config-verbs.ts')).showConfig),
    runs(change.CONFIG_PULL, async () => (await import('../config/config-verbs.ts')).pullConfig),
    runs(change.CONFIG_DISMISS, async () => (await import('../config/config-verbs.ts')).dismissRollout),
  ],
}

const ZONE: Verb = {
  name: 'zone',
  description: 'export a zone, or transfer it again',
  verbs: [
    runs(manage.ZONE_EXPORT, async () => (await import('../zone/export-verb.ts')).printZone),
    runs(manage.ZONE_RETRANSFER, async () => (await import('../zone/retransfer-verb.ts')).retransfer),
  ],
}

/** The names are those that ACME clients use, so their hooks can pass on their arguments. */
const ACME: Verb = {
  name: 'acme',
  description: 'answer DNS-01 challenges, to get certificates',
  verbs: [
    runs(manage.ACME_PRESENT, async () => (await import('../zone/acme-verbs.ts')).presentChallenge),
    runs(manage.ACME_CLEANUP, async () => (await import('../zone/acme-verbs.ts')).cleanUpChallenge),
    runs(manage.ACME_LIST, async () => (await import('../zone/acme-verbs.ts')).listChallenges),
  ],
}

const GEO: Verb = { name: 'geo', description: 'update geo databases', verbs: [runs(manage.GEO_UPDATE, loadGeoUpdate)] }

const DNSSEC: Verb = {
  name: 'dnssec',
  description: 'generate, import and roll over DNSSEC keys',
  verbs: [
    runs(manage.DNSSEC_GENERATE, async () => (await import('../keys/dnssec-verbs.ts')).generateKey),
    runs(manage.DNSSEC_IMPORT, async () => (await import('../keys/dnssec-verbs.ts')).importKey),
    runs(manage.DNSSEC_LIST, async () => (await import('../keys/dnssec-verbs.ts')).listZoneKeys),
    runs(manage.DNSSEC_DS, async () => (await import('../keys/dnssec-verbs.ts')).printDs),
    runs(manage.DNSSEC_ROLLOVER, async () => (await import('../keys/dnssec-verbs.ts')).rollOver),
  ],
}

const KEYS: Verb = {
  name: 'keys',
  description: 'manage API tokens, and the keys of DNSSEC, TSIG and the fleet',
  verbs: [
    runs(manage.KEYS_FLEET, async () => (await import('../keys/fleet-verb.ts')).makeFleetKeys),
    runs(manage.KEYS_TOKEN, async () => (await import('../keys/token-verbs.ts')).makeToken),
    runs(manage.KEYS_TOKENS, async () => (await import('../keys/token-verbs.ts')).listTokens),
    runs(manage.KEYS_REVOKE, async () => (await import('../keys/token-verbs.ts')).revokeToken),
    runs(manage.KEYS_TSIG, async () => (await import('../keys/tsig-verb.ts')).makeTsigKey),
    DNSSEC,
  ],
}

const STORE: Verb = {
  name: 'store',
  description: 'set up Redis or Valkey as the shared store',
  verbs: [runs(manage.STORE_ACL, async () => (await import('../keys/store-acl-verb.ts')).showAcl)],
}

/** All verbs, in the order of `windrose --help`. */
export const VERB_GROUPS: readonly VerbGroup[] = [
  {
    heading: 'Get started:',
    verbs: [
      DEMO,
      runs(start.INIT, async () => (await import('@windrose/provisioning')).init),
      runs(start.SETUP, loadSetup),
      FLEET,
      runs(start.CHECK, loadCheck),
      runs(
        start.COMPLETION,
        async () =>
          ({ shell }) =>
            print(SHELL_SCRIPTS[shell]),
      ),
    ],
  },
  {
    heading: 'Run a server:',
    verbs: [
      runs(start.SERVE, async () => (await import('../serve/serve-verb.ts')).serve),
      runs(start.AGENT, async () => (await import('../serve/agent-verb.ts')).agent),
      runs(start.KUBERNETES, async () => (await import('../kubernetes/kubernetes-verb.ts')).runController),
      runs(start.RELOAD, async () => (await import('../serve/reload-verb.ts')).reload),
      runs(start.UPGRADE, async () => (await import('../serve/upgrade-verb.ts')).upgrade),
      NOTIFY,
    ],
  },
  {
    heading: 'Inspect:',
    verbs: [
      runs(inspect.STATUS, async () => (await import('../status/show-status.ts')).showStatus),
      runs(inspect.EXPLAIN, async () => (await import('../explain/explain-verb.ts')).explain),
      runs(inspect.QUERY, async () => (await import('../query/query-verb.ts')).query),
      runs(inspect.TOP, async () => (await import('../status/show-top.ts')).showTop),
      runs(inspect.HISTORY, async () => (await import('../status/show-history.ts')).showHistory),
      INCIDENT,
      runs(inspect.AVAILABILITY, async () => (await import('../status/show-availability.ts')).showAvailability),
    ],
  },
  {
    heading: 'Move traffic:',
    verbs: [
      runs(change.DRAIN, async ({ command }) =>
        command.length > 0
          ? (await import('../deploy/deploy-verbs.ts')).runDeploy
          : (await import('../overrides/override-verbs.ts')).drain,
      ),
      runs(change.UNDRAIN, async () => (await import('../overrides/clear-verbs.ts')).undrain),
      DEPLOY,
      runs(change.DRILL, async () => (await import('../drill/drill-verb.ts')).drill),
      runs(change.FAILBACK, async () => (await import('../overrides/clear-verbs.ts')).failback),
      OVERRIDE,
    ],
  },
  { heading: 'Change endpoints:', verbs: [ENDPOINT, SOURCE] },
  {
    heading: 'Preview a change:',
    verbs: [
      runs(inspect.PLAN, async () => (await import('../plan/plan-verb.ts')).plan),
      runs(inspect.SIMULATE, async () => (await import('../what-if/simulate-verb.ts')).simulate),
      runs(inspect.REPLAY, async () => (await import('../what-if/replay-verb.ts')).replay),
      runs(inspect.DIFF_ANSWERS, async () => (await import('../diff-answers/diff-answers-verb.ts')).diffAnswers),
    ],
  },
  {
    heading: 'Change all servers:',
    verbs: [
      CONFIG,
      runs(change.APPLY, async () => (await import('../apply/apply-verb.ts')).apply),
      runs(change.ROLLBACK, async () => (await import('../apply/rollback-verb.ts')).rollback),
    ],
  },
  {
    heading: 'Manage zones and data:',
    verbs: [
      ZONE,
      ACME,
      runs(manage.IMPORT, async () => (await import('../import/import-verb.ts')).importFrom),
      GEO,
      runs(manage.LEARN, async () => (await import('../learn/learn-verb.ts')).learn),
    ],
  },
  { heading: 'Manage access:', verbs: [KEYS, STORE] },
]
