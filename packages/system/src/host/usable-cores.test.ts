import { usableCores } from './usable-cores.ts'

const V1 = '5:cpuset:/other\n4:cpu,cpuacct:/docker/abc\n0::/\n'

test.each([
  ['no cgroups', '', {}, 16],
  ['no limit', '0::/\n', { 'cpu.max': 'max 100000\n' }, 16],
  ['a container with two cores', '0::/\n', { 'cpu.max': '200000 100000\n' }, 2],
  ['a limit of 2.5 cores', '0::/\n', { 'cpu.max': '250000 100000\n' }, 2],
  ['a limit of a tenth of a core', '0::/\n', { 'cpu.max': '10000 100000\n' }, 1],
  ['a limit above the machine', '0::/\n', { 'cpu.max': '6400000 100000\n' }, 16],
  [
    'a unit in a slice with a lower limit',
    '0::/dns.slice/windrose.service\n',
    { 'dns.slice/cpu.max': '300000 100000\n', 'dns.slice/windrose.service/cpu.max': '800000 100000\n' },
    3,
  ],
  ['version 1 in a container', V1, { 'cpu/cpu.cfs_quota_us': '400000\n', 'cpu/cpu.cfs_period_us': '100000\n' }, 4],
  ['version 1 without a limit', V1, { 'cpu/cpu.cfs_quota_us': '-1\n', 'cpu/cpu.cfs_period_us': '100000\n' }, 16],
  ['a damaged file', '0::/\n', { 'cpu.max': '200000\n' }, 16],
])('on 16 cores with %s, the process counts the cores that it can keep busy', (_, groups, files, cores) => {
  const read = (file: string) =>
    file === '/proc/self/cgroup' ? groups : (files[file.replace('/sys/fs/cgroup/', '')] ?? '')
  expect(usableCores(read, 16)).toBe(cores)
})
