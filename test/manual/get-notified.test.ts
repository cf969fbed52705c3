import { addAlertmanager } from './lab/alertmanager.ts'
import { SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const ALERTS = 'curl -s localhost:9093/api/v2/alerts'

testHowTo('get-notified', async (lab, page) => {
  await addAlertmanager(lab)
  for (const name of SERVERS) {
    lab.on(name).write('/usr/local/bin/page-oncall', '#!/bin/sh\nexec curl -s -d @- http://203.0.113.80/pager\n')
    await lab.on(name).run('chmod +x /usr/local/bin/page-oncall')
  }
  await page.through('windrose notify test')
  await lab.setFailing('192.0.2.10', true)
  await lab.untilShown('monitor', ALERTS, /WindroseIncident.*"site":"fra".*"team":"dns"/)
  await lab.untilShown('internet', 'cat posts', /hooks\/SECRET .*down for web/)
  await lab.untilShown('internet', 'cat posts', /pager .*"status":"down","kind":"site_down"/)
  await lab.setFailing('192.0.2.10', false)
  await lab.untilShown('internet', 'cat posts', /pager .*"status":"up","kind":"site_down"/)
  await lab.untilShown('monitor', ALERTS, /^\[\]/)
})
