import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('dns-update', async (lab, page) => {
  const operator = lab.on('operator')
  await page.through('dig -k')
  await lab.setFailing('192.0.2.10', true)
  await lab.untilAnswered(LONDON, '192.0.2.12')
  await page.through('update delete')
  await lab.untilAnswered(LONDON, '198.51.100.10')
  // In place of the registry: the folder where conda-forge puts providers.
  const plugins = process.env['TOFU_PLUGINS'] ?? '$(dirname "$(which tofu)")/../plugins'
  await operator.run(`export CHECKPOINT_DISABLE=1 TF_CLI_ARGS_init="-plugin-dir=${plugins}"`)
  await page.through('tofu apply')
  await lab.untilAnswered(LONDON, '192.0.2.12 192.0.2.13')
  await page.through('tofu apply')
  await lab.untilAnswered('shop.apps.gslb.example.com', '192.0.2.14')
})
