export { buildKey } from './build-key.ts'
export { readChallengeName } from './compile-challenges.ts'
export { includedAmong, updatedFiles } from './compile-databases.ts'
export type { Secondaries } from './compile-secondaries.ts'
export type {
  Configuration,
  ControlConfiguration,
  GeoConfiguration,
  NotifyTarget,
  Site,
  ZoneSummary,
} from './configuration.ts'
export type { Grant, Role } from './control-tokens.ts'
export { findToken, hasExpired, hashToken, type KeptToken, printTokens, readTokens } from './control-tokens.ts'
export { type DocumentPath, entriesInOrder, positionOf, readDocument, type SourceDocument, tagAt } from './document.ts'
export { printDuration, readDuration } from './duration.ts'
export { findExposure } from './exposed-secret.ts'
export { fetchByProxy, type Proxies, proxiesOf } from './fetch-by-proxy.ts'
export { stampOf } from './file-content.ts'
export type { FileContents, KnownFiles, Sandbox } from './file-reader.ts'
export { configurationJsonSchema } from './json-schema.ts'
export { printProblem, printProblems } from './print-problem.ts'
export { readAreaKey } from './read-area-key.ts'
export { readConfiguration } from './read-configuration.ts'
export { readRegularFile } from './read-regular-file.ts'
export { ROOT_SERVERS } from './root-servers.ts'
export { signWithKey } from './sign-with-key.ts'
export type { ConfiguredZone } from './sign-zone.ts'
export { readServerAddress, readSocketAddress, SERVER_EXAMPLE, type SocketAddress } from './socket-address.ts'
export { defaultStateDir } from './state-dir.ts'
export { splitLogin } from './url-login.ts'
export { type KeyTimes, keyState } from './zone-keys/key-times.ts'
export { readKeyFolder } from './zone-keys/read-key-folder.ts'
export { ALGORITHMS, makeZoneKey, printZoneKey, readZoneKey, type ZoneKey } from './zone-keys/zone-key.ts'
export { DNSKEY_TTL, dsRdata } from './zone-keys/zone-signing.ts'
