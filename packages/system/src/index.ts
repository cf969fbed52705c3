/**
 * What a process needs from its machine, and what joins its parts: libc, threads, files, times, sources and the log. It knows no DNS.
 *
 * Read `host/` first: clock, chance and disk, as a server gets them. In `source.ts`, everything that changes answers without a
 * restart is a source. `credentials/` reads what a process proves itself with: keys, logins of stores, secrets of checks.
 */

export { authorInTeam, findOverflow, findOveruse, limitHolderOf, SharedUsage, teamOfAuthor } from './caller-limits.ts'
export { ADDRESS_ATTEMPT_MS, allowDistantHosts, describeConnectionError } from './connections.ts'
export { fileModeOf, findExposure } from './credentials/exposed-secret.ts'
export { type FleetKeys, formatFleetKeys, isReplicas, memberOf, readFleetKeys } from './credentials/fleet-keys.ts'
export { findLocalFile, findLocalFileSync } from './credentials/local-files.ts'
export { trustMachineAuthorities } from './credentials/machine-authorities.ts'
export type { Role } from './credentials/roles.ts'
export { ROLES } from './credentials/roles.ts'
export { formatPublicKey, readPrivateKey, readPublicKey } from './credentials/signing-key.ts'
export { type RedisUrl, readRedisUrl, type StoreAccess, withoutPassword } from './credentials/store-access.ts'
export { findToken, hashToken } from './credentials/token-hash.ts'
export { type EntryWriter, isMemberName, nameProblem, readWriterKey, writerKey } from './credentials/writer.ts'
export { decodeKeepingOctets, decodeText, escapeOctets, hasMoreLines, isUtf16 } from './decode-text.ts'
export { maxOf, minOf } from './extremes.ts'
export { FileWatcher, followFile, watchFiles } from './file-watcher.ts'
export { formatProblems } from './format-problem.ts'
export { type Cancel, type Clock, realClock, stoppable, TimeSlice, within } from './host/clock.ts'
export { type Disk, type FileInfo, realDisk } from './host/disk.ts'
export { guardDisk, isDiskHang } from './host/guard-disk.ts'
export { type Chance, type Machine, realMachine } from './host/machine.ts'
export type { FetchOptions, Proxies } from './http/fetch-by-proxy.ts'
export { fetchByProxy, isLoopbackUrl, proxiesOf } from './http/fetch-by-proxy.ts'
export { splitLogin } from './http/url-login.ts'
export { keepProgram, keptFile } from './kept-program.ts'
export { Capability, dropCapabilities, hasCapability } from './linux/capabilities.ts'
export { type Libc, loadLibc } from './linux/libc.ts'
export { nameThread } from './linux/name-thread.ts'
export { freshOrLast, loadRegularFile, loadSecret, loadText } from './load-file.ts'
export type { Log } from './log.ts'
export { Memo } from './memo.ts'
export { ownDescriptor } from './owned-descriptor.ts'
export { Throttle, TimeShare, type Timing } from './pacing.ts'
export { readCells } from './read-cells.ts'
export { describeFileError, type ReadProblem, readRegularFile, toSharedMemory } from './read-regular-file.ts'
export { findTextProblem, readSecret, readText, secretOf, streamLines, streamText } from './read-text.ts'
export { readTime } from './read-time.ts'
export type { FileDraft } from './replace-file.ts'
export { replaceFileSync } from './replace-file.ts'
export { collectGarbage, keepReturningMemory, shrinkHeap, shrinkHeapSoon } from './return-memory.ts'
export { shareLookups } from './share-lookups.ts'
export { type Source, Value } from './source.ts'
export { applyUpgrades, type DamageReporter, type SavedContent, StateFile, type Upgrade } from './state-file.ts'
export {
  ownThread,
  preferThread,
  putBehind,
  restoreThread,
  standBeside,
  waitForHelpers,
  yieldHelpers,
  yieldThread,
} from './thread-priority.ts'
export type { Clocks } from './time/beat.ts'
export { BEAT_MS, NOT_BEFORE_MS, SILENCE_MS, startClocks } from './time/beat.ts'
export type { LivedTime, Moment, WallTime } from './time/lived-time.ts'
export {
  addMs,
  earlierOf,
  elapsedMs,
  LONG_AGO,
  laterOf,
  livedTimeOf,
  NO_END,
  PROCESS_START,
  trueUntil,
} from './time/lived-time.ts'
