import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findObstacle } from './interface-threads.ts'

const sysfs = mkdtempSync(join(tmpdir(), 'windrose-sysfs-'))
afterAll(() => rmSync(sysfs, { recursive: true }))

function stack(path: string, type: string): void {
  mkdirSync(join(sysfs, path), { recursive: true })
  writeFileSync(join(sysfs, path, 'uevent'), `DEVTYPE=${type}\nINTERFACE=x\n`)
}

test('a card that removes tags is an obstacle only if a VLAN is stacked on it, also through a bond', () => {
  stack('eth0/upper_eth0.100', 'vlan')
  stack('eth1/upper_bond0', 'bond')
  stack('eth1/upper_bond0/upper_bond0.7', 'vlan')
  stack('eth2/upper_bond1', 'bond')
  const obstacle = (name: string, stripsTags: boolean) =>
    findObstacle(name, { index: 2, mtu: 1500, mac: new Uint8Array(6), queues: 1, stripsTags }, sysfs)
  expect(obstacle('eth0', true)).toContain('run "ethtool -K eth0 rxvlan off"')
  expect(obstacle('eth1', true)).toContain('run "ethtool -K eth1 rxvlan off"')
  expect([obstacle('eth0', false), obstacle('eth2', true), obstacle('eth3', true)]).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})
