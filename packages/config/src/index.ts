/**
 * Reads windrose.yaml and all files that it names, and compiles them into a configuration, or into problems with positions.
 *
 * Read `read-configuration.ts` first, then `compile-configuration.ts`. `yaml/` reads the text, `schema/` has the keys, and
 * `revision/` packs fleet settings and joins them with those of a machine. Most other folders compile one subject.
 */

export { lacksHost, makeSourceTarget } from './checks/implied-hosts.ts'
export { checkForAddress } from './checks/inherit-defaults.ts'
export { changedServices } from './compare/changed-services.ts'
export { compareSettings } from './compare/compare-settings.ts'
export type {
  Configuration,
  ControlConfiguration,
  GeoConfiguration,
  NotifyTarget,
  ReceiverFile,
  ReceiverUrl,
  Site,
  ZoneSummary,
} from './configuration.ts'
export { buildKey } from './files/build-key.ts'
export { stampOf } from './files/file-content.ts'
export type { FileContents, KnownFiles, Sandbox } from './files/file-reader.ts'
export { SERVER_NEEDS_FILE } from './files/own-file.ts'
export { digestOfContents, readAgain } from './files/read-again.ts'
export { includedAmong, updatedFiles } from './geo/compile-databases.ts'
export type { Guarantee } from './guarantees/guarantee.ts'
export { isInNetworks, type Team, teamOfName } from './ownership/team.ts'
export { findOtherTeam, teamOfService, teamsIn } from './ownership/team-of-service.ts'
export { shownProblems } from './problems/hint.ts'
export { isErrorProblem } from './problems/is-error.ts'
export { problemFacts } from './problems/problem-facts.ts'
export { findServicesProblem, receivesService } from './process/compile-notify.ts'
export {
  findLimitProblem,
  formatTokens,
  type Grant,
  hasExpired,
  type KeptToken,
  readTokens,
} from './process/control-tokens.ts'
export {
  type ReceiverValue,
  readBearerToken,
  readHeaderValue,
  readPassword,
  readReceiverAuthorities,
  readRoutingKey,
  readUrlFile,
} from './process/receiver-values.ts'
export { ROOT_SERVERS } from './process/root-servers.ts'
export { defaultStateDir } from './process/state-dir.ts'
export { type KnownKeys, type ReadConfiguration, readConfiguration } from './read-configuration.ts'
export { configurationJsonSchema } from './reference/json-schema.ts'
export { maySendSecret } from './revision/inline-secrets.ts'
export { mainFileBeside } from './revision/join-revision.ts'
export { type LaidOutRevision, layOutRevision } from './revision/lay-out-revision.ts'
export { type FileOutline, listMachineResources, outlineFile } from './revision/outline-file.ts'
export { type PackedFolder, packBareRevision, packFolder, packRevision } from './revision/pack-revision.ts'
export {
  MAIN_FILE,
  octetsOfText,
  ownRevisionOf,
  type RevisionFiles,
  readRevisionFiles,
  readRevisionTexts,
  revisionEntry,
  revisionIn,
  textOfOctets,
  upgradedFilesOf,
  withRevisionUnpacked,
} from './revision/revision-files.ts'
export { editHashOf, hasSameSettings } from './revision/same-settings.ts'
export { withLoadField } from './services/compile-pools.ts'
export { type DeclaredSource, isUndeclared } from './services/compile-sources.ts'
export { withImpliedSettings } from './services/implied-settings.ts'
export { servicesWithin } from './services/nest-services.ts'
export { teamsWithRemovedSites } from './teams/drop-sites.ts'
export { type ChangeAuthor, heldGuarantees } from './teams/held-guarantees.ts'
export { packTeam, storeTeamTexts } from './teams/pack-team.ts'
export {
  filesOfTeam,
  isBlankTeam,
  readTeamFileName,
  TEAM_FILE,
  type TeamsFiles,
  type TeamTexts,
  upgradedTeamTexts,
} from './teams/team-files.ts'
export { TEAM_LIMITS } from './teams/team-limits.ts'
export { chooseHosts } from './templates/copy-services.ts'
export { asciiName } from './values/ascii-host.ts'
export { readChallengeName } from './values/challenge-name.ts'
export { findHostClash, HOSTS_MAX, templateOf } from './values/template.ts'
export { CITY_KM, NEAREST_CITY } from './warnings/idle-sites.ts'
export { findOrderingWeights } from './warnings/weights.ts'
export type { DocumentPath } from './yaml/document-path.ts'
export { declareYaml12, readDocument } from './yaml/read-document.ts'
export { entriesInOrder, positionOf, type SourceDocument, scalarSource, tagAt } from './yaml/source-document.ts'
export type { Secondaries } from './zones/compile-secondaries.ts'
export type { UpdateRule } from './zones/compile-updates.ts'
export type { ConfiguredZone } from './zones/sign-zone.ts'
export { readTsigKey } from './zones/tsig-key.ts'
export { zoneNamesOf } from './zones/zone-names.ts'
