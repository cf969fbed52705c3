import { beginHistory, faultStep, WARM_MS } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'

const MAILBOX = { format: 'email', url: 'smtp://mail.invalid', from: 'dns@example.org', to: 'oncall@example.net' }

/** The endpoint at ord dies, and the mail server confirms each mail after 100 s. Returns what it has got. */
async function mailsAfter(...steps) {
  const history = { ...beginHistory(1, { ...layoutOf(['ams', 'ord', 'sin']), isSigned: false }, 0), endMs: 240_000 }
  const { checks, services, zone, more } = history.settings
  checks.web = { type: 'tcp', port: 443, interval: '5s', fast_interval: '1s', down_after: '2s' }
  services.web = { policy: 'all', checks: ['web'], pools: { ams: ['10.1.0.1'], ord: ['10.2.0.1'] } }
  zone.steer.web = 'web'
  more.notify = [{ ...MAILBOX, problems: 'off' }]
  let mails = []
  history.preparations.push(({ outside }) => {
    outside.confirmMs = () => 100_000
    mails = outside.notices
  })
  history.steps.push(
    {
      atMs: WARM_MS,
      text: 'ord dies',
      run: ({ network }) => network.origins.set('10.2.0.1', 'off', Number.POSITIVE_INFINITY),
    },
    ...steps,
  )
  expect((await play(history)).breach).toBeUndefined()
  return mails
}

test('no other server sends a page while the first waits for a slow mail server', async () => {
  expect((await mailsAfter()).map(({ from }) => from.name)).toEqual(['ns1'])
})

test('if the sender dies before the mail is confirmed, only the next server sends it again, with the same Message-ID', async () => {
  const mails = await mailsAfter(faultStep({ kind: 'killed', at: 'ns1' }, 110_000))
  expect(mails.map(({ from }) => from.name)).toEqual(['ns1', 'ns2'])
  expect(mails[1].body.id).toBe(mails[0].body.id)
})
