import { defineVerb } from './define-verb.ts'
import { ALLOW_BROKEN_CHAIN, ALLOW_SLIPS, JSON_AND_FLEET, OVERRULE_OPTION, TEAM_OPTION } from './parameters.ts'

/* The verbs that change what running servers answer. */

const TARGET_ARGUMENT = {
  '<target>': 'site (fra), service (web), pool (web/fra) or endpoint (web/fra/192.0.2.10); * is a wildcard',
}

const AUTHOR_OPTION = { '--author <name>': 'name to record (default: the current user)' }

const OVERRIDE_OPTIONS = {
  '--reason <text>': 'reason, shown in status and history (required, except with --dry-run)',
  ...AUTHOR_OPTION,
  '--from <time>':
    'start time: 22:30 or 2026-03-01T22:30 in local time, 22:30Z in UTC, or "22:30 Europe/Berlin" (default: now)',
  '--for <duration>': 'how long it stays in force after its start, such as 2h (default: until cleared)',
  '--outage <services>':
    'announce that these services may fail, such as tax,wiki, so that they page nobody; needs --for',
  '--dry-run': 'show the effect without changing anything',
}

const TIMEOUT_OPTION = {
  '--timeout <duration>': 'how long the target may take to be healthy after the deploy (default: 5m)',
}

const LINGER_OPTION = {
  '--linger <duration>':
    'how long to wait after the TTL, for programs that keep an address; at most 1h (default: the linger of the service)',
}

const OVERLOAD_OPTION = { '--allow-overload': 'deploy even if the remaining sites cannot carry the load' }

export const DRAIN = defineVerb({
  name: 'drain',
  summary: 'stop sending new users to a site, service or endpoint',
  description: 'stop sending new users to a site, service, pool or endpoint, unless nothing else is up',
  arguments: {
    ...TARGET_ARGUMENT,
    '[command...]': {
      help: 'after "--": a deploy to run once new connections go elsewhere; the drain ends when the target is healthy again',
      as: 'command',
      afterDashes: true,
    },
  },
  options: {
    ...OVERRIDE_OPTIONS,
    '--share <percent>': 'move only this share of the clients, such as 25%; the same clients move each time',
    '--wait':
      'wait until all servers have the drain, cached answers have expired, and the linger of the service is over; fail if a server lacks it, or if clients stay',
    ...LINGER_OPTION,
    ...TIMEOUT_OPTION,
    ...OVERLOAD_OPTION,
    ...JSON_AND_FLEET,
  },
  examples: [
    'fra --dry-run',
    'shop/fra --reason "release 4.2" -- ./deploy.sh fra',
    'fra --reason "kernel update" --for 4h --wait',
    'fra --reason "power work" --for 2h --outage tax',
    'fra --share 25% --reason "too much load"',
    'web/fra --reason "new release" --from 22:30Z',
  ],
})

const { '--from <time>': _, ...DEPLOY_OPTIONS } = OVERRIDE_OPTIONS

export const DEPLOY_BEGIN = defineVerb({
  name: 'begin',
  description:
    'drain a target if its clients can leave, wait until new connections go elsewhere, and print the id of the drain',
  arguments: TARGET_ARGUMENT,
  options: { ...DEPLOY_OPTIONS, ...LINGER_OPTION, ...OVERLOAD_OPTION, ...JSON_AND_FLEET },
  examples: ['shop/fra --reason "release 4.2"'],
})

export const DEPLOY_END = defineVerb({
  name: 'end',
  description: 'wait until the target of a deploy is healthy, and end its drain',
  arguments: { '<id>': 'as printed by "windrose deploy begin"' },
  options: { ...TIMEOUT_OPTION, ...JSON_AND_FLEET },
  examples: ['9f3c01d2ab'],
})

export const UNDRAIN = defineVerb({
  name: 'undrain',
  summary: 'end a drain',
  description:
    'end the drains of a site, service, pool or endpoint; a limited token ends its own; other overrides and planned drains stay',
  arguments: { '<target>': 'the target that was drained, such as fra or web/fra' },
  options: { '--wait': 'wait until all servers have ended the drain; fail if one has not', ...JSON_AND_FLEET },
  examples: ['fra', 'web/fra'],
})

export const DRILL = defineVerb({
  name: 'drill',
  summary: 'rehearse the loss of a site, and write a report',
  description: 'drain a site for a while if the others have room; it ends early when another site fails or is full',
  arguments: { '<site>': 'site to drain' },
  options: {
    '--for <duration>': { help: 'duration, such as 30m; at most 1d', required: true },
    '--reason <text>': 'reason, shown in status and history (default: drill)',
    ...AUTHOR_OPTION,
    '--report <file>': 'also write the report to this file, as Markdown',
    '--dry-run': 'check and predict without changing anything',
    ...JSON_AND_FLEET,
  },
  examples: ['fra --for 30m --dry-run', 'fra --for 30m --report drill.md'],
})

export const FAILBACK = defineVerb({
  name: 'failback',
  description: 'return traffic to a pool with manual failback',
  arguments: { '<service/site>': { help: 'pool that waits for its failback', as: 'pool' } },
  options: JSON_AND_FLEET,
  examples: ['web/fra'],
})

export const OVERRIDE_SET = defineVerb({
  name: 'set',
  description: 'force a target up or down, or drain it',
  arguments: { ...TARGET_ARGUMENT, '<action>': { help: 'state to force', choices: ['up', 'down', 'drain'] } },
  options: { ...OVERRIDE_OPTIONS, ...JSON_AND_FLEET },
  examples: ['web/fra/192.0.2.10 down --reason "serves stale data" --for 1h'],
})

export const OVERRIDE_LIST = defineVerb({
  name: 'list',
  description: 'list active and planned overrides',
  options: JSON_AND_FLEET,
  examples: [''],
})

export const OVERRIDE_CLEAR = defineVerb({
  name: 'clear',
  description: 'end an override by its id, or all active overrides of a target; a planned one needs its id',
  arguments: { '<id|target>': { help: 'as shown by "windrose override list"', as: 'which' } },
  options: JSON_AND_FLEET,
  examples: ['9f3c01d2ab', 'web/fra/192.0.2.10'],
})

const ENDPOINT_ARGUMENT = { '<service/site/address>': { help: 'such as web/fra/192.0.2.12', as: 'id' } } as const

export const ENDPOINT_ADD = defineVerb({
  name: 'add',
  description: 'add an endpoint on all servers, or renew it',
  arguments: ENDPOINT_ARGUMENT,
  options: {
    '--weight <number>': 'weight in its pool, 0 to 65535; fails if another owner sets it (default: 1)',
    '--for <duration>': 'remove the endpoint after this time unless it is added again, such as 10m (default: never)',
    ...JSON_AND_FLEET,
  },
  examples: ['web/fra/192.0.2.12 --weight 2 --for 10m'],
})

export const ENDPOINT_REMOVE = defineVerb({
  name: 'remove',
  description: 'remove an endpoint that "endpoint add" has added',
  arguments: ENDPOINT_ARGUMENT,
  options: JSON_AND_FLEET,
  examples: ['web/fra/192.0.2.12'],
})

export const ENDPOINT_LIST = defineVerb({
  name: 'list',
  description: 'list endpoints with their sources',
  arguments: { '[service[/site]]': { help: 'only this service or pool', as: 'pool' } },
  options: JSON_AND_FLEET,
  examples: ['', 'web/fra'],
})

export const SOURCE_LIST = defineVerb({
  name: 'list',
  description: 'list the sources of each pool, with the age of their lists',
  options: JSON_AND_FLEET,
  examples: [''],
})

export const SOURCE_RETIRE = defineVerb({
  name: 'retire',
  description: 'remove all endpoints of a source at a site, without a grace period',
  arguments: { '<site>': 'site of the source', '<source>': 'as shown by "windrose source list"' },
  options: JSON_AND_FLEET,
  examples: ['fra asg'],
})

const ROLLOUT_OPTIONS = {
  '--reason <text>': 'reason, shown in the history',
  '--yes': 'do not ask; needed without a terminal',
}

export const APPLY = defineVerb({
  name: 'apply',
  summary: 'give a new configuration to all servers',
  description: 'show the plan, ask, and give a new configuration to one server, then to the rest',
  arguments: { '<file>': 'new configuration; its machine settings are not sent' },
  options: {
    ...ROLLOUT_OPTIONS,
    '--allow-failing-checks': 'go on even if a new or changed check fails in the plan',
    ...ALLOW_SLIPS,
    '--allow-unserved': 'go on even if clients lose their last healthy address',
    '--keep-names': 'refuse a change that removes a steered name; for pipelines',
    ...ALLOW_BROKEN_CHAIN,
    ...TEAM_OPTION,
    ...OVERRULE_OPTION,
    '--force': 'go on even if your files are out of date, and so undo a change that somebody else has applied',
    ...JSON_AND_FLEET,
  },
  examples: ['gslb.yaml --reason "add sin"', 'gslb.yaml --yes --json', 'shop.yaml --team shop'],
})

export const ROLLBACK = defineVerb({
  name: 'rollback',
  summary: 'end a rollout, or return to an earlier revision',
  description: 'end a running rollout, or show the plan and return all servers to an earlier revision',
  options: {
    '--to <id>':
      'id of a rollout in "windrose history", or "files" for the local configuration of each server (default: the previous revision)',
    ...ROLLOUT_OPTIONS,
    ...ALLOW_BROKEN_CHAIN,
    ...TEAM_OPTION,
    ...OVERRULE_OPTION,
    ...JSON_AND_FLEET,
  },
  examples: ['--reason "sin is too slow"', '--to files'],
})

const CONFIG_OPTIONS = {
  ...TEAM_OPTION,
  '--rollout <id>':
    'use the files of this rollout, such as one that was lost in a network partition (default: the files in force)',
  ...JSON_AND_FLEET,
}

export const CONFIG_SHOW = defineVerb({
  name: 'show',
  description: 'print the fleet settings in force, and where they came from',
  options: CONFIG_OPTIONS,
  examples: [''],
})

export const CONFIG_PULL = defineVerb({
  name: 'pull',
  description: 'write the fleet settings in force into a folder, with their zone files',
  arguments: { '<dir>': "where to write; in a server's own folder, this brings its copy up to date" },
  options: CONFIG_OPTIONS,
  examples: ['gslb/', '/etc/windrose'],
})

export const CONFIG_DISMISS = defineVerb({
  name: 'dismiss',
  description: 'accept that a split has lost a rollout, which ends the problem revision_lost',
  arguments: { '<id>': 'the lost rollout, as "windrose status" names it' },
  options: JSON_AND_FLEET,
  examples: ['5d1c03a9e2'],
})
