import { followSteps } from '../manual/lab/follow-steps.ts'
import { keepAsking } from '../manual/lab/keep-asking.ts'
import { Lab, SERVERS } from '../manual/lab/lab.ts'
import { describeAsRoot } from '../support/veth.ts'

const pidsOfStores = (lab) => SERVERS.map((name) => lab.on(name).read('/run/lab/redis-server@windrose.pid'))

async function addAndRemove(lab: Lab) {
  const operator = lab.on('operator')
  await Promise.all([
    lab.add('ns3', '203.0.113.53'),
    lab.add('agent-syd', '203.0.113.41'),
    lab.add('client', '203.0.113.9'),
  ])
  await lab.on('ns1').run('windrose keys token late --role read --file /etc/windrose/tokens.yaml > late.token')
  await lab.on('ns1').run('scp /etc/windrose/tokens.yaml ns2:/etc/windrose/ && scp late.token operator:')
  for (const name of SERVERS)
    lab.on(name).merge('/etc/windrose/windrose.yaml', { notify: [{ url: 'https://hooks.example.com/oncall' }] })
  await operator.run('scp ns1:/etc/windrose/windrose.yaml ns1/windrose/ && ssh ns1 systemctl reload windrose')
  const stores = pidsOfStores(lab)
  const stopAsking = keepAsking(lab)

  expect(
    1 + (await followSteps(lab, await readSteps(operator, 'windrose fleet add --server sin=203.0.113.53'))).length,
  ).toBeLessThanOrEqual(10)
  await lab.untilShown('operator', 'dig @203.0.113.53 applied.gslb.example.com TXT', /"once"/)
  await operator.run('windrose status --api https://203.0.113.53:8053 --token-file late.token')
  await followSteps(lab, await readSteps(operator, 'windrose fleet add --agent syd'))
  await lab.untilShown('operator', 'windrose status --all --api https://203.0.113.53:8053', /^syd\/agent +voting/m)
  expect(pidsOfStores(lab)).toEqual(stores)

  // A second store, so that ns2 can go with its own.
  await lab.add('ns4', '198.51.100.54')
  await followSteps(lab, await readSteps(operator, 'windrose fleet add --server iad=198.51.100.54 --store'))
  await operator.run('windrose drain iad --reason "set by ns2" --api https://198.51.100.53:8053')
  await followSteps(lab, await readSteps(operator, 'windrose fleet remove ns2'), ['check --production'])
  await followSteps(lab, await readSteps(operator, 'windrose fleet remove agent-sin'), ['check --production'])
  expect(await stopAsking()).toEqual([])
  const status = await lab.untilShown(
    'operator',
    'windrose status --all',
    /^(?!.*(iad\/ns2 |sin\/agent|198.51.100.53))(?=.*iad\/ns4 +voting)/s,
  )
  expect(status.match(/^rediss:\S+ +up /gm)).toHaveLength(2)
  expect(status).toContain('set by ns2')
  await operator.run('windrose undrain iad')
  await lab.untilShown('operator', 'windrose check --production', /ns1: ready for production/)

  // The removed agent can neither log in, nor be heard with the password of another.
  await lab.on('agent-sin').run('systemctl start windrose-agent')
  await lab.untilShown('agent-sin', 'cat /run/lab/windrose-agent.log', /WRONGPASS|refused/)
  await lab
    .on('ns2')
    .run(
      `scp ns1:/etc/windrose/redis.password /etc/windrose/ && sed -i s/windrose-ns2/windrose-ns1/ /etc/windrose/windrose.yaml`,
    )
  await lab.on('ns2').run('systemctl start windrose')
  await lab.untilShown('ns2', 'windrose status --all', /^rediss:\/\/192.0.2.53\S+ +up /m)
  await lab.on('ns2').shell('windrose drain fra --reason stolen')
  await lab.untilShown('ns2', 'windrose override list', /stolen/)
  // This one reaches the same store later, so the first would have been read by now.
  await operator.run('windrose drain iad --share 10% --reason later --api https://203.0.113.53:8053')
  expect(await lab.untilShown('ns1', 'windrose status --all', /later/)).not.toMatch(/stolen|iad\/ns2 /)
}

describeAsRoot('the printed steps of "windrose fleet"', () => {
  let lab: Lab
  afterEach(() => lab.close())
  test('add and remove servers and agents, and no query is lost', async () => {
    lab = new Lab()
    await lab.boot()
    await lab.startFleet()
    await addAndRemove(lab)
  }, 900_000)
})

/** Runs `fleet add` or `fleet remove`, and returns the steps that it has saved. */
async function readSteps(operator, command: string): Promise<string> {
  const [file] = /\S+\/NEXT-STEPS\.txt/.exec(await operator.run(command))
  return operator.run(`cat ${file}`)
}
