import { ownKeysAcl, WRITTEN_BY_AGENTS } from '@windrose/store'
import type { Peer } from '../replication/peers.ts'
import type { FoundProblem } from './problems.ts'

/**
 * Finds agents whose rules in a store lack a key, for example because they were made for another name. The
 * commands only add rules, so the password stays. A store of `init` has no user that may change rules: its file is the only way.
 */
export function findDeniedAgents(peers: readonly Peer[], namespace: string): readonly FoundProblem[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, body: { denied = [] } }): FoundProblem[] => {
    if (kind !== 'agent' || !isAlive || denied.length === 0) return []
    const subject = `${vantage}/${name}`
    // An agent has one login for all stores, unless their URLs name others. Those follow when these are repaired.
    const { user } = denied[0]!
    const stores = denied.filter((denial) => denial.user === user).map(({ store }) => store)
    const rules = ownKeysAcl(namespace, { vantage, name }, WRITTEN_BY_AGENTS)
    const edit = `sed -i '/^user ${user} /s|$| ${rules}|' /etc/redis/redis-windrose.conf`
    const message =
      `agent ${subject} cannot write its votes to ${stores.join(', ')}, or only some: its Redis user lacks rules for this name. ` +
      `On a store that init made, run "${edit} && systemctl restart redis-server@windrose". ` +
      `On any other, run "ACL SETUSER ${user} ${rules}" in redis-cli, then "ACL SAVE" or "CONFIG REWRITE"`
    return [{ level: 'warn', subject, about: { machine: subject }, message }]
  })
}
