import { addAlertmanager } from './lab/alertmanager.ts'
import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('drain-by-alert', async (lab, page) => {
  const monitor = await addAlertmanager(lab)
  await page.upTo('systemctl reload')
  await lab.untilAccepted('alertmanager.token')
  await page.through('override list')
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await monitor.run(
    'amtool --alertmanager.url=http://localhost:9093 alert add Errors windrose_target=fra --end=$(date -u +%FT%T.%NZ)',
  )
  await lab.untilAnswered(LONDON, '192.0.2.10')
})
