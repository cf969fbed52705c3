/**
 * `windrose init`, `setup` and `fleet`: the operator's folder, and the machines that are made from it.
 *
 * Read `folder/layout.ts` first. `folder/` is the model of that folder, and imports none of the others. `steps/` turns a difference
 * between it and the machines into steps, and `remote/` reaches a machine. `clusters/` is the model of a folder for Kubernetes. The
 * other folders have the verbs.
 */

export { createPrivateAuthority } from './folder/authority.ts'
export { isFleetFolder, withFolderTokens } from './folder/derived/folder-tokens.ts'
export { formatTokenList, readTokenList, type TokenList, withoutToken } from './folder/derived/token-list.ts'
export { FLEET_FOLDER, SHARED_FOLDER } from './folder/layout.ts'
export { BASE_FILES, type FolderBase, isInGit, readBase, writeBase } from './folder/revision/folder-base.ts'
export { layOut, revisionTexts } from './folder/revision/lay-out.ts'
export { FLEET_FILE, pulledContentOf, withPulledHeader } from './folder/revision/pulled-header.ts'
export { init } from './init/init-verb.ts'
export { addMachine } from './members/add-verb.ts'
export { moveMachine } from './members/move-verb.ts'
export { removeMachine } from './members/remove-verb.ts'
export { renew } from './members/renew-verb.ts'
export { distrust, trust } from './members/trust-verbs.ts'
export { recover } from './recover/recover-verb.ts'
export { sideBySide } from './remote/inspect-machine.ts'
export { setup } from './setup/setup-verb.ts'
export type { AskZones } from './sync/resolvers.ts'
export { sync } from './sync/sync-verb.ts'
