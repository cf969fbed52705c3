import type { Lab } from './lab.ts'
import type { Machine } from './machine.ts'

/** Starts the machine `monitor`, or alertmanager.example.com, with an Alertmanager that tells nobody. */
export async function addAlertmanager(lab: Lab): Promise<Machine> {
  const monitor = await lab.add('monitor', '203.0.113.93')
  await lab.addToParent('alertmanager A 203.0.113.93')
  monitor.write('/etc/default/prometheus-alertmanager', 'ARGS=--cluster.listen-address=\n')
  monitor.write('/etc/prometheus/alertmanager.yml', 'route:\n  receiver: people\nreceivers:\n  - name: people\n')
  await monitor.run('systemctl start prometheus-alertmanager')
  await lab.untilShown('monitor', 'curl -s localhost:9093/-/ready', /OK/)
  return monitor
}
