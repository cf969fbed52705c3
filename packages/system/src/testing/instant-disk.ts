import { type Disk, realDisk } from '../host/disk.ts'

/** The real disk, whose reads end at once. With it, a poll has ended when a TestClock has advanced past it. */
export const instantDisk: Disk = {
  ...realDisk,
  stat: async (path) => realDisk.statSync(path),
  read: async (path) => realDisk.readSync(path),
}
