import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'
import { ADDRESSES, type Lab } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

/** Runs the script of a job as a runner does, with only the workflow's variables. A function stands in for GitHub's `gh`. */
function runJob(lab: Lab, job: string, tokenFile: string): Promise<string> {
  const page = readFileSync(join(ROOT, 'docs/how-to/plan-a-change.md'), 'utf8')
  const { env, jobs } = parse(/^```yaml not-run=outside\n([^`]*)/m.exec(page)[1])
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`)
  lab.on('operator').write('job.sh', `gh() { cp "$5" comment.md; }\n${jobs[job].steps.at(-1).run}`)
  return lab.on('operator').run(`env -i PATH="$PATH" HOME="$HOME" RUNNER_TEMP=$(mktemp -dp .) NUMBER=1 \
    TOKEN="$(cat ${tokenFile})" ${variables.join(' ')} bash -e job.sh`)
}

testHowTo('plan-a-change', async (lab, page) => {
  const operator = lab.on('operator')
  await operator.run('cp gslb/gslb.yaml good.yaml')
  await page.through('windrose plan')
  expect(await page.through('--against')).toContain('checks.web.path is /helthz, was /healthz')
  await lab.untilAnswered(LONDON, '192.0.2.10')

  // The workflow plans and applies a change while Frankfurt is off, with its name server and its store.
  await operator.run(`cp operator/ca.crt /etc/windrose/ && windrose keys token plan --role read > plan.token &&
    windrose keys token apply --role administer > apply.token && windrose fleet sync --yes`)
  for (const file of ['plan.token', 'apply.token']) await lab.untilAccepted(file)
  const repair = await lab.cutOff('192.0.2.0/24')
  const askNs2 = `dig +short @${ADDRESSES.ns2}`
  await lab.untilShown('operator', `${askNs2} ${LONDON}`, /^198\.51\.100\.10/)
  await operator.run(`mv good.yaml gslb/gslb.yaml && echo 'ci IN TXT merged' >> gslb/gslb.example.com.zone &&
    git init -q && git add gslb && git -c user.name=ci -c user.email=ci@example.com commit -qm 'add a record'`)
  await runJob(lab, 'plan', 'plan.token')
  expect(operator.read('comment.md')).toContain('ci.gslb.example.com')
  expect(await runJob(lab, 'apply', 'apply.token')).toMatch(/^rollout \w+: applied/m)
  expect(await operator.run(`${askNs2} ci.gslb.example.com TXT`)).toBe('"merged"')
  await repair()
  await lab.untilAnswered('ci.gslb.example.com TXT', 'merged')
})
