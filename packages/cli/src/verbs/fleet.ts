import { defineVerb } from './define-verb.ts'
import { JSON_OPTION } from './parameters.ts'

const FOLDER_OPTION = {
  '--dir <dir>': { help: 'the folder that "windrose init --servers" wrote', default: '.' },
} as const

export const FLEET_ADD = defineVerb({
  name: 'add',
  description: 'write the folder of a new server or agent, and print the steps that bring it into the fleet',
  options: {
    '--server <site=address...>':
      'add a name server, such as sin=203.0.113.53; repeat for its other address family. To name it, write NAME@SITE=ADDRESS. Behind NAT, write SITE=PUBLIC/PRIVATE',
    '--store': { help: 'with --server: also run a store on that machine', conflicts: ['agent'] },
    '--agent <vantage>': { help: 'add an agent at this vantage', conflicts: ['server'] },
    ...FOLDER_OPTION,
    ...JSON_OPTION,
  },
  examples: ['--server sin=203.0.113.53', '--agent syd'],
})

export const FLEET_REMOVE = defineVerb({
  name: 'remove',
  description: 'take a server or agent out of the files, and print the steps that retire it',
  arguments: { '<machine>': 'the name of its folder' },
  options: {
    '--lost': 'the machine is dead or stolen: distrust it first, and never contact it',
    ...FOLDER_OPTION,
    ...JSON_OPTION,
  },
  examples: ['ns3', 'agent-syd', 'ns1 --lost'],
})

export const FLEET_MOVE = defineVerb({
  name: 'move',
  description: 'give a machine a new IP address in its certificates, the stores, the pools and the records',
  arguments: {
    '<machine>': 'the name of its folder',
    '<address...>': {
      help: 'its new address, once for each family. Behind NAT, write PUBLIC/PRIVATE if both change. For an agent, or an address on which the name server does not listen, write OLD=NEW',
      as: 'address',
    },
  },
  options: { ...FOLDER_OPTION, ...JSON_OPTION },
  examples: ['ns1 192.0.2.54', 'ns1 192.0.2.54 2001:db8::54', 'agent-syd 203.0.113.41=203.0.113.42'],
})

export const FLEET_SYNC = defineVerb({
  name: 'sync',
  description: 'set up, change and upgrade the machines over ssh, until they are what the folder records',
  options: {
    '--package <file>': 'the Debian package or the archive, for machines that have none, or an older one',
    '--allow-downgrade': 'install the package also over a newer version',
    '--clients-trust-ca':
      'confirm that all clients of the APIs have the new operator/ca.crt, and go on with the renewal',
    '--send <path...>': "replace a machine's own version of this file by that of the folder",
    '--fetch <path...>': "copy a machine's version of this file into the folder",
    '--remove <path...>': 'delete this file, which the folder no longer has, on its machine or on all servers',
    '--allow-broken-chain': 'install DNSSEC keys even if the DS records of the parent zone then match none',
    '--folder-only': "copy shared/ and gslb/ into the servers' folders, and contact no machine",
    '--dry-run': 'look at the machines, show the steps, and change no machine',
    '--yes': 'do not ask; needed without a terminal',
    '--resolver <address:port>':
      'resolver that finds the parent zones when a server leaves (default: the system resolver)',
    ...FOLDER_OPTION,
    ...JSON_OPTION,
  },
  examples: ['--package windrose.deb', '--dry-run'],
})

export const FLEET_RECOVER = defineVerb({
  name: 'recover',
  description: 'rebuild a lost folder from the running machines, with a new certificate authority and a new token',
  arguments: {
    '<server...>': { help: 'a running server, as ssh knows it; without stores, name each server', as: 'server' },
  },
  options: {
    '--lost <machine...>': 'a member that is dead or stolen, as with "windrose fleet remove --lost"',
    '--dir <dir>': { help: 'where to write; no file is ever overwritten', default: '.' },
    ...JSON_OPTION,
  },
  examples: ['ns1', 'ns2 --lost ns1'],
})

export const FLEET_RENEW = defineVerb({
  name: 'renew',
  description: 'make a new certificate authority, with which "fleet sync" renews the certificates of all machines',
  options: {
    '--finish': 'for clusters: drop the old authority, when all have their new certificates',
    ...FOLDER_OPTION,
    ...JSON_OPTION,
  },
  examples: [''],
})

const MEMBER_ARGUMENT = { '<member>': 'server:VANTAGE/NAME or agent:VANTAGE/agent' } as const
const MACHINE_OPTIONS = {
  '--store <url>': 'URL of the store on that machine, if it has one',
  '--dir <dir>': { help: 'the folder that has windrose/ and redis/ of this machine', default: '/etc' },
} as const

export const FLEET_TRUST = defineVerb({
  name: 'trust',
  description: 'on a machine of the fleet: add the key and the Redis user of a new one, as "fleet add" prints it',
  arguments: MEMBER_ARGUMENT,
  options: {
    '--key <base64>': { help: 'public key of the new machine', required: true },
    '--password-hash <hex>': { help: 'SHA-256 hash of the Redis password of the new machine', required: true },
    ...MACHINE_OPTIONS,
  },
  examples: ['server:sin/ns3 --key KEY --password-hash HASH'],
})

export const FLEET_DISTRUST = defineVerb({
  name: 'distrust',
  description: 'on a machine of the fleet: remove the key and the Redis user of another',
  arguments: MEMBER_ARGUMENT,
  options: MACHINE_OPTIONS,
  examples: ['server:sin/ns3'],
})
