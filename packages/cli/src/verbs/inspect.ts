import { InvalidArgumentError } from 'commander'
import { defineVerb } from './define-verb.ts'
import { addValue, JSON_AND_FLEET, JSON_OPTION, OVERRULE_OPTION, readWholeNumber, TEAM_OPTION } from './parameters.ts'

/* The verbs that change nothing: they show the present state, or the effect of a change in advance. */

/** Every verb that previews a change calls the present state "current", and the proposed one "candidate". */
const CURRENT_OPTION = {
  '--current <file>': 'use this configuration, with all endpoints up, instead of the running server',
}
const CANDIDATE_HELP = 'proposed configuration, to compare with the current one'

const TYPE_ARGUMENT = { '[type]': { help: 'record type', default: 'A' } }

export const STATUS = defineVerb({
  name: 'status',
  summary: 'show problems, and the health of sites and endpoints',
  description: 'show problems, the health of each site, and which failures users would notice',
  arguments: { '[name]': 'show only this service or site; write site:NAME if a service has the same name' },
  options: {
    '--team <name>': "show only this team's services, and the problems that concern them or the team",
    '--all': 'also list all servers, agents, stores and healthy endpoints',
    '--down': 'show only endpoints that are down',
    '--check': 'exit with 1 if there is a problem; with a name or --down, if a listed endpoint is not up',
    '--same-config': {
      help: 'only compare the configurations of all servers; exit with 1 if one differs or has refused its files, and with 3 if a server is not heard',
      conflicts: ['team', 'all', 'down', 'check', 'follow'],
    },
    '--follow': {
      help: 'keep running, and print a line whenever a failure starts or stops affecting users',
      conflicts: ['all', 'check'],
      progress: false,
    },
    ...JSON_AND_FLEET,
  },
  examples: ['', 'fra', 'web --down', '--check', '--same-config', '--team shop'],
})

export const EXPLAIN = defineVerb({
  name: 'explain',
  description: 'show which answer a client gets, and why',
  arguments: { '<name>': 'name to look up, or the code that a user got from whoami', ...TYPE_ARGUMENT },
  options: {
    '--client <client>':
      'client address or prefix (ECS); or all clients of DE (short for country:DE), continent:EU, asn:64500, city:DE/Berlin or subdivision:US/CA',
    '--classes <count>': 'number of client classes to show, largest first (default 10)',
    '--resolver <address>': 'explain the answer to a query from this resolver',
    '--at <time>': 'explain an answer of the last week: 03:12 or 2026-03-01T03:12 in local time, 03:12Z in UTC',
    '--code <code>': 'explain the answer that a user got, by the code from their whoami TXT query',
    ...CURRENT_OPTION,
    ...JSON_AND_FLEET,
  },
  examples: [
    'www.gslb.example.com --client 198.51.100.0/24',
    'www.gslb.example.com AAAA --client DE',
    'www.gslb.example.com --client 198.51.100.7 --at 03:12Z',
  ],
})

export const QUERY = defineVerb({
  name: 'query',
  description: 'send one DNS query, like dig',
  arguments: { '<name>': 'name to look up', ...TYPE_ARGUMENT },
  options: {
    '--server <address:port>': 'name server to ask (default: the server on this machine, or that of --api)',
    '--client <address|prefix>': 'send this client subnet (ECS)',
    '--tcp': 'use TCP',
    ...JSON_AND_FLEET,
  },
  examples: ['www.gslb.example.com --client 198.51.100.0/24', 'gslb.example.com SOA --server 192.0.2.53:53'],
})

const LIMIT_MAX = 100

export const TOP = defineVerb({
  name: 'top',
  summary: 'show query rates, top names and top resolvers',
  description: 'show the queries of all servers: by site, and the most frequent names, resolvers and countries',
  options: {
    '--span <span>': { help: 'how far to look back', choices: ['hour', 'day', 'week'], default: 'hour' },
    '--limit <count>': { help: `rows per list, at most ${LIMIT_MAX}`, parse: readLimit, default: 10 },
    ...JSON_AND_FLEET,
  },
  examples: ['--span day --limit 20'],
})

function readLimit(text: string): number {
  const limit = /^\d+$/.test(text) ? Number(text) : 0
  if (limit < 1 || limit > LIMIT_MAX) throw new InvalidArgumentError(`Expected a number from 1 to ${LIMIT_MAX}.`)
  return limit
}

export const HISTORY = defineVerb({
  name: 'history',
  summary: 'show past outages, overrides and reloads',
  description: 'show which sites were down, and who changed overrides and configurations, newest first',
  options: {
    '--since <duration>': { help: 'how far to look back, at most 7d', default: '1d' },
    '--verdicts': 'also show health changes of single endpoints',
    '--loads': 'show the load of each site instead, by hour',
    ...JSON_AND_FLEET,
  },
  examples: ['--since 2h'],
})

export const AVAILABILITY = defineVerb({
  name: 'availability',
  description: 'estimate the availability that new connections got',
  arguments: { '[service]': 'show only this service; * stands for any characters' },
  options: {
    '--since <duration>': { help: 'how far to look back, at most 400d', default: '30d' },
    '--month <month>': { help: 'a calendar month in UTC, such as 2026-03', conflicts: ['since', 'from', 'to'] },
    '--from <date>': { help: 'the first day in UTC, such as 2026-03-01', conflicts: ['since'] },
    '--to <date>': { help: 'the last day in UTC; without it, the report ends now', conflicts: ['since'] },
    '--team <name>': "show only this team's services",
    '--csv': { help: 'print CSV for a spreadsheet', conflicts: ['json'] },
    ...JSON_AND_FLEET,
  },
  examples: ['--since 30d', '--month 2026-03 --csv', 'shop --from 2026-01-01 --to 2026-03-31'],
})

export const INCIDENT_LIST = defineVerb({
  name: 'list',
  description: 'list the outages of sites, newest first',
  options: {
    '--service <name>': 'only incidents of this service; * stands for any characters',
    '--team <name>': "only incidents of this team's services",
    '--since <duration>': { help: 'how far to look back', default: '365d' },
    ...JSON_AND_FLEET,
  },
  examples: ['--service shop', '--since 30d'],
})

export const INCIDENT_SHOW = defineVerb({
  name: 'show',
  description: 'show what an incident did to each service, who acted, and who was paged',
  arguments: { '<id>': 'id from "windrose incident list"' },
  options: { '--markdown': { help: 'print Markdown, for a post-mortem', conflicts: ['json'] }, ...JSON_AND_FLEET },
  examples: ['ID', 'ID --markdown > post-mortem.md'],
})

export const PLAN = defineVerb({
  name: 'plan',
  summary: 'show what a new configuration would change',
  description: 'show what a new configuration would change, and run its new and changed checks once',
  arguments: { '<file>': 'proposed configuration' },
  options: {
    ...CURRENT_OPTION,
    '--against <file>': {
      help: 'compare with this file instead of the running server; the same as --current',
      conflicts: ['current'],
    },
    '--markdown': { help: 'print Markdown, for a pull request', conflicts: ['json'] },
    '--fail-if-moved <share>': {
      help: "exit with 1 if more than this share of a service's clients would move, such as 5%",
      parse: readShare,
    },
    '--fail-if-changed': 'exit with 1 if anything differs',
    '--team <name>': { help: TEAM_OPTION['--team <name>'], conflicts: ['current', 'against'] },
    ...OVERRULE_OPTION,
    ...JSON_AND_FLEET,
  },
  examples: ['new.yaml', 'new.yaml --against windrose.yaml', 'new.yaml --markdown --fail-if-moved 5%'],
})

/** Returns 0 to 1. The sign is required: 0.5 could be a half, or half a percent. */
function readShare(text: string): number {
  const share = /^\d+(\.\d+)? ?%$/.test(text) ? Number.parseFloat(text) / 100 : Number.NaN
  if (share <= 1) return share
  throw new InvalidArgumentError('expected a share from 0% to 100%, such as 5%')
}

const REPEATED = { parse: addValue, default: [] } as const

export const SIMULATE = defineVerb({
  name: 'simulate',
  summary: 'show where clients would go after a failure or a change',
  description: 'show where clients would go if sites failed or were drained, or with another configuration',
  options: {
    '--service <name>': 'only this service',
    '--name <name>': 'only the service that steers this name',
    '--type <type>': { help: 'record type', choices: ['A', 'AAAA'], default: 'A' },
    '--kill <site>': { help: 'site to treat as down; repeat for several', ...REPEATED },
    '--drain <site>': { help: 'site to drain, or a share of it as fra=25%; repeat for several', ...REPEATED },
    '--set <pattern=state>': {
      help: 'treat a target as up, down or drained, as in web/fra=down; repeat for several',
      ...REPEATED,
    },
    ...CURRENT_OPTION,
    '--candidate <file>': CANDIDATE_HELP,
    '--queries <file>': 'query log, to also count the affected queries',
    '--html <file>': 'write an HTML page with world maps and tables',
    '--svg <file>': 'write the world maps as an SVG file',
    ...JSON_AND_FLEET,
  },
  examples: ['--kill fra', '--candidate new.yaml --service web', '--current windrose.yaml --drain fra --html map.html'],
})

export const REPLAY = defineVerb({
  name: 'replay',
  summary: 'show which recorded queries would get another answer',
  description: 'replay recorded queries and show which answers a new configuration changes',
  arguments: { '<file>': 'query log, or one query per line: NAME TYPE CLIENT, or JSON with name, type and client' },
  options: {
    ...CURRENT_OPTION,
    '--candidate <file>': { help: CANDIDATE_HELP, default: 'windrose.yaml' },
    ...JSON_AND_FLEET,
  },
  examples: ['queries.log --candidate new.yaml', 'queries.log --current old.yaml --candidate new.yaml'],
})

function numberOption(help: string, value: number): { help: string; parse: typeof readWholeNumber; default: number } {
  return { help, parse: readWholeNumber, default: value }
}

export const DIFF_ANSWERS = defineVerb({
  name: 'diff-answers',
  summary: 'compare the answers of two name servers',
  description: 'send the same queries to two servers over UDP and show different answers',
  options: {
    '--current <address:port>': { help: 'name server that is in use', required: true },
    '--candidate <address:port>': { help: 'name server that is to replace the current one', required: true },
    '--queries <file>': 'queries to send: one NAME TYPE CLIENT per line, or JSON lines',
    '--names <name...>': 'query these names once for each client, instead of reading --queries',
    '--types <type...>': { help: 'types to query, with --names', default: ['A', 'AAAA'] },
    '--clients <count>': numberOption('number of random client subnets, with --names; 0 sends none', 1000),
    '--seed <number>': numberOption('seed for the random clients', 1),
    '--asks <count>': numberOption('maximum tries of a query whose answers differ, since answers may be random', 400),
    '--rate <count>': numberOption('maximum packets per second, both servers together', 4000),
    '--concurrency <count>': numberOption('maximum number of concurrent queries', 64),
    '--timeout <ms>': numberOption('how long to wait for an answer, in milliseconds', 1000),
    '--examples <count>': numberOption('maximum number of examples per kind of difference', 10),
    '--ignore <what...>': { help: 'differences to ignore', choices: ['scope', 'ttl'], default: [] },
    ...JSON_OPTION,
  },
  examples: ['--current 192.0.2.53:53 --candidate 127.0.0.1:5300 --names www.gslb.example.com'],
})
