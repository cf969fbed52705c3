import { testHowTo } from './lab/page.ts'

const AMERICA = 'www.gslb.example.com +subnet=8.8.8.0/24'

testHowTo('deploy-without-errors', async (lab, page) => {
  const operator = lab.on('operator')
  // The lab has no application to deploy. The benchmark runs the script against a real proxy.
  for (const name of ['ssh', 'rsync']) operator.write(`stand-ins/${name}`, `#!/bin/sh\necho ${name} "$@"\n`)
  await operator.run('chmod +x stand-ins/* && PATH=$PWD/stand-ins:$PATH')
  await lab.untilShown('operator', 'windrose deploy begin web/fra --dry-run', /could begin now/)
  expect(await page.through('windrose drain')).toMatch(
    /in force at fra\/ns1, iad\/ns2.*--linger.*reload nginx.*stop shop.*is healthy/s,
  )
  await page.through('deploy begin')
  await lab.untilAnswered(AMERICA, '192.0.2.10')
  await expect(operator.run('windrose drain web/fra --reason rival -- true')).rejects.toThrow('web/iad is drained')
  await page.through('deploy end')
  await lab.untilAnswered(AMERICA, '198.51.100.10')
})
