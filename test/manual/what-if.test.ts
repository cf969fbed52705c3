import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('what-if', async (lab, page) => {
  await page.through('reload')
  lab.on('operator').write('questions', `@192.0.2.53 ${LONDON}\n@198.51.100.53 ${LONDON}\n`.repeat(100))
  const logs = ['ns1', 'ns2'].map((name) => `/run/lab/shared/${name}.root/var/log/windrose/queries.jsonl`)
  await lab.untilShown(
    'operator',
    `dig -f questions > answers; grep -l 81.2.69 ${logs.join(' ')} 2> errors`,
    /ns1.*ns2/s,
  )
  expect(await page.through('--queries')).toMatch(/Recorded queries: [1-9].*\nfra +[\d,.]+(\/s)? +0\b/s)
  await page.through('replay')
  await lab.untilAnswered(LONDON, '192.0.2.10')
})
