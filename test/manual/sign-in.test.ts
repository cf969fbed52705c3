import { testHowTo } from './lab/page.ts'

// curl stands in for the proxy.
const askAs = (groups: string): string =>
  `curl -sk -H 'X-Forwarded-User: bob' -H 'X-Forwarded-Groups: ${groups}' https://192.0.2.53:8053/api/v1/session`

testHowTo('sign-in', async (lab, page) => {
  await page.through('systemctl reload')
  await lab.untilShown(
    'internet',
    `${askAs('staff,shop')} --interface 203.0.113.80`,
    /"role":"administer","teams":\["shop"\]/,
  )
  await lab.untilShown('internet', `${askAs('guests')} --interface 203.0.113.80`, /"role":null/)
})
