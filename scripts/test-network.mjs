// @ts-check
/**
 * Gives tests a network namespace of their own. Nothing leads out of it, and a packet that tries to leave fails the run.
 *
 * `node scripts/test-network.mjs COMMAND...` runs any command in that way, in the root of the workspace.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { getServers } from 'node:dns'
import { isIP } from 'node:net'
import { fileURLToPath } from 'node:url'
import { exitCodeOf } from './run.mjs'

const SELF = fileURLToPath(import.meta.url)
const INSIDE = '--inside'
const WITH_SBIN = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` }

/**
 * The commands of `ip` that set up the network. Without a route a packet would fail before the filter sees it. So the default routes lead
 * to an interface whose other end has no address. Its own addresses are from the ranges for benchmarks, which no test uses.
 */
const LINKS = `link set lo up
link add outside type veth peer name nowhere
link set outside arp off addrgenmode none
link set nowhere addrgenmode none
link set outside up
link set nowhere up
address add 198.19.255.1/32 dev outside
address add 2001:2::1/128 dev outside nodad
route add 0.0.0.0/0 dev outside
route add ::/0 dev outside`

/**
 * Runs a command in a new network, or in this one if the system allows no other. Returns its exit code, which is 1 at least
 * if a packet was sent to an address outside.
 * @param {readonly string[]} command
 * @returns {number}
 */
export function runInOwnNetwork(command) {
  // The user stays who they are: tests for root must not run with the limited rights of a user namespace.
  const user = process.getuid?.() === 0 ? [] : ['--map-current-user', '--keep-caps']
  const enter = [...user, '--net', process.execPath, SELF, INSIDE]
  const trial = spawnSync('unshare', [...enter, 'true'], { encoding: 'utf8' })
  if (trial.status === 0) return exitCodeOf(['unshare', ...enter, ...command])
  const reason = trial.error?.message ?? trial.stderr.trim().split('\n')[0]
  console.error(`The tests use the machine's network, and packets that leave it are not noticed: ${reason}`)
  return exitCodeOf(command)
}

/**
 * Sets up the new network, runs the command, and reports what it has sent.
 * @param {readonly string[]} command
 * @returns {number}
 */
function runInside(command) {
  configure('ip', ['-batch', '-'], LINKS)
  configure('nft', ['-f', '-'], filter(getServers().filter((address) => isIP(address) !== 0)))
  // No server here needs the machine's extra authorities. With any, Node.js parses more certificates at each start.
  delete process.env['NODE_EXTRA_CA_CERTS']
  // Only this process keeps the capabilities that the user namespace gave it.
  const code = exitCodeOf(['setpriv', '--ambient-caps', '-all', '--inh-caps', '-all', ...command])
  const strays = listStrays()
  if (strays.length === 0) return code
  console.error(
    `\nFAIL The tests sent packets to addresses outside the machine, or to its resolver:\n${strays.join('\n')}`,
  )
  console.error(
    'None arrived. To find the test, run fewer files. Give it loopback addresses, and a resolver of its own.',
  )
  return code || 1
}

/**
 * The rules of nftables that count packets by destination. A resolver counts also on a loopback address: it would forward the query.
 * @param {readonly string[]} resolvers
 * @returns {string}
 */
function filter(resolvers) {
  const toResolvers = resolvers.map(
    (address) => `${isIP(address) === 4 ? 'ip' : 'ip6'} daddr ${address} th dport 53 goto stray`,
  )
  return `table inet tests {
    set strays4 { type ipv4_addr . inet_proto . inet_service; flags dynamic; counter; }
    set strays6 { type ipv6_addr . inet_proto . inet_service; flags dynamic; counter; }
    set portless4 { type ipv4_addr . inet_proto; flags dynamic; counter; }
    set portless6 { type ipv6_addr . inet_proto; flags dynamic; counter; }
    chain stray {
      meta l4proto { tcp, udp } add @strays4 { ip daddr . meta l4proto . th dport } accept
      meta l4proto { tcp, udp } add @strays6 { ip6 daddr . meta l4proto . th dport } accept
      add @portless4 { ip daddr . meta l4proto }
      add @portless6 { ip6 daddr . meta l4proto }
    }
    chain output {
      type filter hook output priority 0
      icmpv6 type { mld2-listener-report, nd-router-solicit } accept comment "sent by the kernel"
      oif != lo goto stray
      ${toResolvers.join('\n')}
    }
  }`
}

/**
 * One line for each destination that the filter has counted.
 * @returns {string[]}
 */
function listStrays() {
  /** @typedef {{ elem: { val: { concat: [string, string, number?] }, counter: { packets: number } } }} Counted */
  /** @type {{ nftables: { set?: { elem?: Counted[] } }[] }} */
  const { nftables } = JSON.parse(
    execFileSync('nft', ['--json', 'list', 'ruleset'], { env: WITH_SBIN, encoding: 'utf8', maxBuffer: 2 ** 28 }),
  )
  return nftables
    .flatMap(({ set }) => set?.elem ?? [])
    .map(({ elem: { val, counter } }) => {
      const [address, protocol, port] = val.concat
      return `  ${address} ${protocol}${port === undefined ? '' : ` port ${port}`}: ${counter.packets} ${counter.packets === 1 ? 'packet' : 'packets'}`
    })
    .sort()
}

/**
 * Ends this process if the program fails.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {string} input
 */
function configure(program, args, input) {
  const { status, error, stderr } = spawnSync(program, args, { env: WITH_SBIN, input, encoding: 'utf8' })
  if (status === 0) return
  console.error(`${program}: ${error?.message ?? stderr}`)
  process.exit(1)
}

if (process.argv[1] === SELF) {
  const args = process.argv.slice(2)
  process.exit(args[0] === INSIDE ? runInside(args.slice(1)) : runInOwnNetwork(args))
}
