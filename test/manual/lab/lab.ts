import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually } from '../../support/processes.ts'
import { programIn } from '../../support/release-build.ts'
import { bootInternet, connect, PARENT, PARENT_ZONE, RESOLVER, restartParent, translate } from './internet.ts'
import { bootMachine, type Machine } from './machine.ts'
import { nameHost, prepareSsh } from './ssh.ts'

export const ADDRESSES = {
  operator: '203.0.113.7',
  ns1: '192.0.2.53',
  ns2: '198.51.100.53',
  'agent-sin': '203.0.113.40',
}
export const SERVERS = ['ns1', 'ns2'] as const

/** The machines of the manual, in a network of their own. */
export class Lab {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'windrose-lab-'))
  readonly machines = new Map<string, Machine>()
  readonly #warmUp: boolean

  /** With `warmUp`, the servers warm up as in production. */
  constructor({ warmUp = false } = {}) {
    this.#warmUp = warmUp
  }

  /** Starts the internet, the operator's computer, and machines on which nothing runs yet: by default those of the manual. */
  async boot(addresses: Readonly<Record<string, string>> = ADDRESSES): Promise<void> {
    chmodSync(this.folder, 0o755)
    mkdirSync(join(this.folder, 'disk'))
    prepareSsh(this.folder)
    this.machines.set('internet', await bootInternet(this.folder))
    for (const [name, address] of Object.entries({ operator: ADDRESSES.operator, ...addresses }))
      await this.add(name, address)
  }

  on(name: string): Machine {
    const machine = this.machines.get(name)
    if (machine === undefined) throw new Error(`no machine ${name}: add it with lab.add`)
    return machine
  }

  /** Starts an empty machine. It replaces one of the same name. With the address `PUBLIC/PRIVATE` it is behind NAT. */
  async add(name: string, address: string = ADDRESSES[name]): Promise<Machine> {
    await this.machines.get(name)?.destroy()
    this.machines.set(name, await bootMachine(name, this.folder, this.#warmUp))
    const [outer, inner] = address.split('/')
    await connect(this.on('internet'), name, this.on(name), inner ?? outer)
    if (inner !== undefined) await translate(this.on('internet'), name, outer, inner)
    nameHost(this.folder, name, outer)
    return this.on(name)
  }

  /** Gives a running machine a further address, as its provider would. The files of ssh stay as they are. */
  async addAddress(name: string, address: string): Promise<void> {
    await this.on('internet').run(`ip route add ${address} dev ${name}`)
    await this.on(name).run(`ip address add ${address} dev eth0`)
  }

  /** Takes the first address away from a machine that has got a further one. Nothing answers there any more. */
  async dropAddress(name: string, address: string): Promise<void> {
    await this.cutOff(`${address}/32`)
    await this.on(name).run(`ip route replace default via ${RESOLVER} dev eth0 onlink &&
      ip address delete ${address} peer ${RESOLVER} dev eth0`)
  }

  /** Runs `init --servers` in the operator's home, does what it prints, and applies one change. */
  async startFleet(): Promise<void> {
    const operator = this.on('operator')
    await operator.run(`windrose init --zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10 \
      --check https://www.example.com/healthz --servers fra=192.0.2.53,iad=198.51.100.53 --agent sin`)
    this.nameControlServer('.')
    await this.followNextSteps([...SERVERS, 'agent-sin'])
    await this.untilShown('operator', 'windrose status --all', /^(?=.*iad\/ns2)(?=.*sin\/agent)(?=.*all healthy)/s)
    await operator.run(`echo 'applied IN TXT "once"' >> gslb/gslb.example.com.zone`)
    await operator.run('windrose apply gslb/gslb.yaml --yes --reason "first change"')
  }

  /** Does what `init --servers` has printed in the operator's home: sets up these machines, and delegates the zone. */
  async followNextSteps(names: readonly string[]): Promise<void> {
    const operator = this.on('operator')
    const steps = operator.read('NEXT-STEPS.txt').split('\n\n')
    const linesOf = (title: RegExp): string[] =>
      steps.filter((step) => title.test(step)).flatMap((step) => step.match(/(?<=^ {5}).*/gm) ?? [])
    await operator.run(`touch windrose.deb; ${names.map((name) => `scp -r ${name} ${name}:`).join(' && ')}`)
    // The machine's own program may be of an earlier release. An agent would wait for a store, which a busy machine starts late.
    const setUp = (name: string) => this.on(name).run(`${programIn('/run/lab/checkout')} setup ${name}`)
    await Promise.all(names.filter((name) => !name.startsWith('agent-')).map(setUp))
    await Promise.all(names.filter((name) => name.startsWith('agent-')).map(setUp))
    await this.addToParent(linesOf(/Add these records/).join('\n'))
    for (const line of linesOf(/On your own computer/)) await operator.run(line)
  }

  /** Makes a built source tree of another release the `windrose` of a machine. */
  async installRelease(name: string, tree: string): Promise<void> {
    await this.on(name).run(`mkdir /run/lab/earlier && mount --bind -o ro '${tree}' /run/lab/earlier &&
      ln -sf ${programIn('/run/lab/earlier')} /run/lab/bin/windrose`)
  }

  /**
   * Builds a Debian package in the operator's home. In place of files it has a link to a built source tree, and it replaces the running
   * processes as the real one does. `script` runs before that.
   */
  async makePackage(file: string, version: string, { tree = '/run/lab/checkout', script = '' } = {}): Promise<void> {
    const operator = this.on('operator')
    const home = `/run/lab/windrose-${version}`
    operator.write(
      '/srv/package/DEBIAN/control',
      `Package: windrose\nVersion: ${version}\nArchitecture: all\nMaintainer: lab\nDescription: lab\n`,
    )
    operator.write(
      '/srv/package/DEBIAN/postinst',
      `#!/bin/sh -e
      PATH=/run/lab/bin:$PATH
      mkdir -p ${home} && mount --bind -o ro '${tree}' ${home} && ln -sf ${programIn(home)} /run/lab/bin/windrose
      ${script}
      if systemctl is-active windrose; then windrose upgrade || true; fi
      if systemctl is-active windrose-agent; then systemctl restart windrose-agent || true; fi\n`,
    )
    // `fleet sync` runs this before it installs the package, as `node bin/windrose.js check`.
    operator.write(
      '/srv/package/usr/lib/windrose/lab/node',
      `#!/bin/sh\nshift\nexec /run/lab/bin/node '${programIn(tree)}' "$@"\n`,
    )
    await operator.run(`chmod -R 755 /srv/package && dpkg-deb --build /srv/package ~/${file}`)
  }

  /** Installs a package of `makePackage` on the machines of the manual. */
  async installPackage(file: string): Promise<void> {
    for (const name of [...SERVERS, 'agent-sin'])
      await this.on(name).run(`scp operator:${file} . && dpkg --install ${file}`)
  }

  /** Undoes `installRelease`. */
  async installCheckout(name: string): Promise<void> {
    await this.on(name).run(`ln -sf ${programIn('/run/lab/checkout')} /run/lab/bin/windrose`)
  }

  /** By default, servers and agents would ask the root name servers. `folder` has the files of `init`. */
  nameControlServer(folder: string, hasAgent = true): void {
    const operator = this.on('operator')
    for (const name of SERVERS)
      operator.merge(`${folder}/${name}/windrose/windrose.yaml`, { health: { control: [`${PARENT}:53`] } })
    if (!hasAgent) return
    const options = `${folder}/agent-sin/windrose-agent`
    operator.write(options, operator.read(options).replace('OPTIONS="', `OPTIONS="--control ${PARENT}:53 `))
  }

  /** Does what the provider of example.com would. */
  async addToParent(records: string): Promise<void> {
    const internet = this.on('internet')
    internet.write(PARENT_ZONE, `${internet.read(PARENT_ZONE)}${records}\n`)
    await restartParent(internet)
  }

  async removeFromParent(records: readonly string[]): Promise<void> {
    const internet = this.on('internet')
    const kept = internet
      .read(PARENT_ZONE)
      .split('\n')
      .filter((line) => !records.includes(line))
    internet.write(PARENT_ZONE, kept.join('\n'))
    await restartParent(internet)
  }

  /** Each record takes the place of those with its name and type. */
  async replaceInParent(records: readonly string[]): Promise<void> {
    const linePrefix = (line: string): string => line.replace(/\S+$/, '')
    const internet = this.on('internet')
    const lines = internet.read(PARENT_ZONE).split('\n')
    internet.write(PARENT_ZONE, lines.filter((line) => !records.map(linePrefix).includes(linePrefix(line))).join('\n'))
    await this.addToParent(records.join('\n'))
  }

  /** Makes an endpoint answer with status 503, or with 200 again. */
  async setFailing(address: string, isFailing: boolean): Promise<void> {
    await this.on('internet').run(`${isFailing ? 'touch' : 'rm'} ~/${address}.fails`)
  }

  /** Drops all packets from and to a network. Resolves with a function that ends this. */
  async cutOff(network: string): Promise<() => Promise<unknown>> {
    const ip = network.includes(':') ? 'ip6' : 'ip'
    const table = `table ${ip} cut${network.replace(/\W/g, '_')}`
    const rules = `type filter hook prerouting priority 0; ${ip} daddr ${network} drop; ${ip} saddr ${network} drop;`
    await this.on('internet').run(`nft '${table} { chain packets { ${rules} }; }'`)
    return () => this.on('internet').run(`nft delete ${table}`)
  }

  /** Repeats a command until its output matches, and returns that. */
  untilShown(name: string, command: string, pattern: RegExp): Promise<string> {
    return eventually(
      async () => (await this.on(name).shell(command)).output,
      (output) => pattern.test(output),
    )
  }

  /** Waits until both servers give these records, sorted and joined by spaces, for the arguments of dig. */
  async untilAnswered(question: string, records: string): Promise<void> {
    for (const name of SERVERS) {
      const ask = () => this.on('operator').run(`dig @${ADDRESSES[name]} +short ${question} | sort | xargs`)
      await eventually(ask, (answer) => answer === records)
    }
  }

  /** Waits until both servers know the token in a file of the operator. */
  async untilAccepted(file: string): Promise<void> {
    const curl = `curl -so /dev/null -w '%{http_code}' --cacert operator/ca.crt --oauth2-bearer "$(cat ${file})"`
    for (const name of SERVERS)
      await this.untilShown('operator', `${curl} https://${ADDRESSES[name]}:8053/api/v1/status`, /200|403/)
  }

  async close(): Promise<void> {
    await Promise.all([...this.machines.values()].map((machine) => machine.destroy()))
    rmSync(this.folder, { recursive: true })
  }
}
