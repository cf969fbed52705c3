import { defineVerb } from './define-verb.ts'
import {
  ALLOW_BROKEN_CHAIN,
  ALLOW_SLIPS,
  API_OPTIONS,
  addValue,
  addWords,
  CONFIG_OPTION,
  JSON_AND_API,
  JSON_OPTION,
  NAMESPACE_OPTION,
  readNumberAboveZero,
  readWholeNumber,
} from './parameters.ts'

/* The verbs for the first steps, and those that run a server. */

const OF_DEMO_SITE = {
  arguments: { '<site>': 'site of the demo, such as fra' },
  options: API_OPTIONS,
  examples: ['fra'],
}

export const DEMO_KILL = defineVerb({
  name: 'kill',
  description: "stop a site's origins in the running demo",
  ...OF_DEMO_SITE,
})

export const DEMO_HEAL = defineVerb({
  name: 'heal',
  description: "start a site's origins again in the running demo",
  ...OF_DEMO_SITE,
})

const DASHBOARD_OPTION = {
  '--dashboard <address:port>':
    'also serve the dashboard and the control API here, with TLS and a token; without control.cert_file, makes a certificate',
}

export const DEMO = defineVerb({
  name: 'demo',
  description: 'try windrose with example data centres on this machine',
  options: DASHBOARD_OPTION,
  examples: [''],
  progress: false,
})

export const INIT = defineVerb({
  name: 'init',
  summary: 'write a first configuration, or a folder for each machine',
  description:
    'write a configuration, a zone file and the next steps; asks unless --zone, --site and --check are given',
  options: {
    '--zone <name>': 'zone that windrose answers for, such as gslb.example.com',
    '--site <name=addresses...>':
      'a site and its endpoints: fra=192.0.2.10,192.0.2.11. The location comes from the name (airport code or city) ' +
      'or the address, or from NAME@CITY=ADDRESSES',
    '--check <check>':
      'health check: a URL with the name that users ask for, tcp:PORT or none; optional only with --kubernetes',
    '--servers <site=address...>':
      'name servers: fra=192.0.2.53,iad=198.51.100.53; behind NAT, fra=PUBLIC/PRIVATE. Each gets a folder with its keys, Redis configuration and tokens',
    '--kubernetes': {
      help: 'with --servers: each is the load balancer of a cluster, which gets a Secret and the values of the Helm chart',
      conflicts: ['site', 'store'],
    },
    '--image <name>': 'with --kubernetes: where the nodes find the image, such as registry.example.com/windrose',
    '--agent <vantage...>': 'with --servers: also write a folder for an agent at this vantage',
    '--no-store': {
      help: 'with --servers: the smallest set-up, without Redis or agents. The servers then share nothing',
      as: 'store',
    },
    '--notify <format=url>': 'with --servers: where pages go: email=ADDRESS, alertmanager=URL, slack=URL or json=URL',
    '--smtp <url>':
      'with --notify email: the mail server, as smtp://USER@HOST for port 587, or smtps://USER@HOST for 465; asks for the password',
    '--mail-from <address>':
      'with --notify email: the sender, which the mail server must allow (default: USER if that is an address, or else the recipient)',
    '--zone-file <file>': 'the present records of the zone, as exported from its provider; the new zone keeps them',
    '--new-zone': { help: 'the zone is a whole domain that has no records yet', conflicts: ['zoneFile'] },
    '--dir <dir>': { help: 'where to write; no file is ever overwritten', default: '.' },
    ...JSON_OPTION,
  },
  examples: [
    '',
    '--zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10 --check https://www.example.com/',
    '--zone gslb.example.com --site fra=192.0.2.10 --check tcp:443 --servers fra=192.0.2.53',
    '--kubernetes --zone gslb.example.com --servers fra=192.0.2.53,iad=198.51.100.53',
  ],
  progress: false,
})

export const SETUP = defineVerb({
  name: 'setup',
  summary: "install a machine's folder, and start its services",
  description: 'as root on a machine: install its folder from "init", start what it needs, and wait until that works',
  arguments: { '<folder>': 'the folder of this machine, such as ns1 or agent-sin' },
  options: {
    '--dry-run': 'show what would be installed and started, and change nothing',
    '--replace': 'install changed files also over edits on this machine; a copy of each is kept',
  },
  examples: ['ns1', 'agent-sin --dry-run'],
})

export const CHECK = defineVerb({
  name: 'check',
  summary: 'validate a configuration, a delegation or a fleet',
  description: 'validate a configuration, and show every error with its file, line and column',
  arguments: { '[file]': 'configuration file (default: windrose.yaml; --live also works without one)' },
  options: {
    '--live <zone>': 'test the delegation of this zone: query its parent and all its name servers',
    '--production': {
      help: 'test whether the running fleet is ready for real traffic, and list what is missing',
      conflicts: ['live'],
    },
    '--accept <id=reason>': {
      help: 'with --production: let this finding pass, and print the reason; may be repeated',
      parse: addValue,
    },
    '--resolver <address:port>': 'with --live or --production: resolver to use (default: the system resolver)',
    '--parent <address:port>':
      'with --live or --production: name server of the parent zone (default: found by the resolver)',
    ...JSON_AND_API,
  },
  examples: ['/etc/windrose/windrose.yaml', '--live gslb.example.com', '--production'],
})

export const COMPLETION = defineVerb({
  name: 'completion',
  description: 'print the tab completion for bash, zsh or fish',
  arguments: { '<shell>': { help: 'your shell', choices: ['bash', 'zsh', 'fish'] } },
  examples: [
    'bash > ~/.local/share/bash-completion/completions/windrose',
    'zsh > "$fpath[1]/_windrose"',
    'fish > ~/.config/fish/completions/windrose.fish',
  ],
})

export const SERVE = defineVerb({
  name: 'serve',
  description: 'run the name server; SIGHUP reloads, SIGTERM stops',
  options: {
    ...CONFIG_OPTION,
    '--listen <address:port...>': 'listen on these addresses instead of those in the configuration',
    ...DASHBOARD_OPTION,
    '--transport <name>': {
      help: 'UDP transport: mmsg handles packets in batches (Linux), dgram one by one',
      choices: ['auto', 'mmsg', 'dgram'],
      default: 'auto',
    },
    '--takeover': 'take over from the server that uses the same state_dir, if one runs; no query is lost',
  },
  examples: ['-c /etc/windrose/windrose.yaml', '--listen 127.0.0.1:5300'],
  progress: false,
})

const METRICS_OPTION = { '--metrics <address:port>': 'serve /metrics, /livez and /readyz here (default: off)' }

export const AGENT = defineVerb({
  name: 'agent',
  description: 'run health checks from one more location',
  options: {
    '--vantage <name>': {
      help: 'location of this agent; all agents and servers of a vantage share one vote',
      required: true,
    },
    '--name <name>': 'agent name, unique in its vantage (default: the host name)',
    '--store <url>': {
      help: 'redis://, rediss://, redis+sentinel:// or redis+cluster://; repeat for each store',
      env: 'WINDROSE_STORE',
      parse: addWords,
      required: true,
    },
    ...NAMESPACE_OPTION,
    '--username <name>': 'user name for the stores',
    '--password-file <file>': 'file with the password for the stores',
    '--sentinel-username <name>': 'user name for Sentinels',
    '--sentinel-password-file <file>': 'file with the password for Sentinels',
    '--cert-file <file>': 'client certificate (PEM)',
    '--key-file <file>': 'private key (PEM) of the client certificate',
    '--server-name <name>': 'name in the certificates of the stores (default: the host in the URL)',
    '--keys <file>': 'fleet.yaml with the keys of trusted servers',
    '--signing-key <file>': 'private key of this agent, from "windrose keys fleet"',
    '--local-dir <dir>': 'directory with the secrets and commands that checks use',
    '--state-dir <dir>': 'directory for state that survives restarts',
    '--control <address:port>': {
      help: 'external DNS server that the agent queries to test its own connectivity; repeat for several',
      parse: addWords,
    },
    '--no-control': 'run no connectivity test. The agent then keeps voting even if its own network is broken',
    '--resolver <address>': {
      help: 'resolver for host names, ADDRESS or ADDRESS:PORT; repeat for several (default: the system resolvers)',
      parse: addWords,
    },
    '--max-running <count>': { help: 'maximum number of concurrent probes', parse: readNumberAboveZero },
    ...METRICS_OPTION,
    '--ca-file <file>': 'CA certificates (PEM) to verify the stores',
  },
  examples: ['--vantage sin --store rediss://redis.example.com --password-file redis.password'],
  progress: false,
})

export const KUBERNETES = defineVerb({
  name: 'kubernetes',
  summary: 'publish the load balancers of a Kubernetes cluster',
  description: 'watch a Kubernetes cluster, and make its annotated Services, Ingresses and routes endpoints',
  options: {
    '--site <name>': { help: 'site of this cluster', required: true },
    '--source <name>': {
      help: 'name of the source that lists the endpoints; each cluster at a site needs a different name',
      default: 'kubernetes',
    },
    '--namespace <name>': { help: 'watch only this namespace; repeat for several (default: all)', parse: addValue },
    '--kubeconfig <file>': "kubeconfig (default: KUBECONFIG, ~/.kube/config, or the pod's service account)",
    '--context <name>': 'context in the kubeconfig (default: the current one)',
    '--resolver <address>': {
      help: 'resolver for host names of load balancers, ADDRESS or ADDRESS:PORT; repeat for several (default: the system resolvers)',
      parse: addValue,
    },
    ...METRICS_OPTION,
    '--api <url>': {
      help: 'control API of a server; repeat for several (default: the server on this machine)',
      env: 'WINDROSE_API',
      parse: addValue,
    },
    '--token-file <file>': { help: 'file with a token of the role register', env: 'WINDROSE_TOKEN_FILE' },
    '--ca-file <file>': { help: 'CA certificates (PEM) to verify the servers', env: 'WINDROSE_CA_FILE' },
  },
  examples: ['--site fra --api https://ns1.example.com:8053 --token-file fra.token'],
  progress: false,
})

export const RELOAD = defineVerb({
  name: 'reload',
  summary: 'reload the configuration',
  description:
    'reload the configuration; the current one stays if the new one has errors, new slips, or a changed check that fails',
  options: {
    '--allow-failing-checks': 'go on even if a changed check fails on all endpoints of a service that pass now',
    ...ALLOW_SLIPS,
    ...ALLOW_BROKEN_CHAIN,
    ...JSON_AND_API,
  },
  examples: [''],
})

export const UPGRADE = defineVerb({
  name: 'upgrade',
  summary: 'switch the running server to this version',
  description: 'replace the running server with this version of windrose; no query is lost',
  options: API_OPTIONS,
  examples: [''],
})

export const NOTIFY_TEST = defineVerb({
  name: 'test',
  summary: 'send a test message to the receivers',
  description: 'make one server send a marked message and its end to each receiver, and show the results',
  options: {
    '--receiver <name>': 'test only this receiver: its host, file or command, as the results name it',
    '--team <name>': "test only this team's receivers (default: the token's team)",
    '--commands': 'also test the receivers that run a command; by default they are skipped',
    '--heartbeats': 'send no message, but call each heartbeat once and print its reply',
    '--hold <seconds>': { help: 'keep the test alert open this long, at most 300', parse: readWholeNumber, default: 0 },
    ...JSON_AND_API,
  },
  examples: ['', '--commands --hold 60', '--team shop', '--heartbeats'],
})
