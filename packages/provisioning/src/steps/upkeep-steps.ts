import { formatList } from '@windrose/text'
import { AUTHORITY } from '../folder/authorities.ts'
import { machineOf } from '../folder/member.ts'
import type { PendingWork } from './pending-work.ts'
import { type FleetStep, formatMachineNames, PACKAGE, step, stepFor } from './step.ts'

/* The steps that change no member: versions, stopped services, edited files and certificates. */

/** Returns one step for each pair of installed and new version. */
export function install({ installs }: PendingWork): FleetStep[] {
  return [...Map.groupBy(installs, ({ from, to }) => `${from} with ${to}`)].flatMap(([versions, group]) => {
    const machines = group.map(({ member }) => member)
    const lines = machines
      .map(machineOf)
      .map((name) => `scp ${PACKAGE} root@${name}: && ssh root@${name} apt install -y ./${PACKAGE}`)
    return stepFor(
      { kind: 'install', machines },
      `Replace windrose ${versions} on ${formatMachineNames(machines)}:`,
      lines,
    )
  })
}

/** Returns the step that starts stopped services. */
export function start({ stopped }: PendingWork): FleetStep[] {
  return stepFor({ kind: 'start', machines: stopped }, `Start the stopped services of ${formatMachineNames(stopped)}.`)
}

/** Returns the step that checks the machines which an earlier run has changed. */
export function confirmEarlier({ unconfirmed: machines }: PendingWork): FleetStep[] {
  return stepFor(
    { kind: 'confirm', machines },
    `See that the last change has done no harm on ${formatMachineNames(machines)}.`,
  )
}

/** Returns the steps that send edited files to their machines. */
export function update({ edited }: PendingWork): FleetStep[] {
  return edited.flatMap((update) => {
    const { member, paths, removed } = update
    const parts = [
      ...(paths.length === 0 ? [] : [`Give ${machineOf(member)} the edited ${formatList(paths)} of its folder`]),
      ...(removed.length === 0 ? [] : [`Delete ${formatList(removed)} on ${machineOf(member)}`]),
    ]
    return stepFor({ kind: 'update', machines: [member], update }, `${parts.join('. ')}.`)
  })
}

/** Returns the steps that give the servers the merged token file. */
export function tokenMergeSteps({ tokens }: PendingWork): FleetStep[] {
  return tokens.flatMap((update) => {
    const { member, added, removed } = update
    const parts = [
      ...(added.length === 0 ? [] : [`add or change ${formatList(added)}`]),
      ...(removed.length === 0 ? [] : [`remove ${formatList(removed)}`]),
    ]
    return stepFor(
      { kind: 'tokens', machines: [member], update },
      `In the tokens of ${member.name}, ${parts.join(', and ')}.`,
    )
  })
}

/** Returns the step that adds the new authority to the machines that lack it. */
export function addAuthority({ renewal: { untrusting: machines } }: PendingWork): FleetStep[] {
  return stepFor(
    { kind: 'add authority', machines },
    `Let ${formatMachineNames(machines)} trust the new certificate authority too.`,
  )
}

/** Returns the steps that replace the certificates, and then drop the old authority. */
export function renewCertificates({ renewal: { stores, apis, trustingOld } }: PendingWork): FleetStep[] {
  return [
    ...stepFor(
      { kind: 'renew store', machines: stores },
      `Restart the store of ${formatMachineNames(stores)} with a new certificate.`,
    ),
    ...stepFor({ kind: 'renew api', machines: apis }, `Give the API of ${formatMachineNames(apis)} a new certificate.`),
    ...stepFor(
      { kind: 'drop authority', machines: trustingOld },
      `Remove the old certificate authority from ${formatMachineNames(trustingOld)}.`,
    ),
  ]
}

/** The step in which the user gives the new authority to the clients of the APIs. */
export const TELL_CLIENTS: FleetStep = step(
  `Give ${AUTHORITY.cert} to every client of the APIs, such as pipelines, browsers and Kubernetes. It has both authorities.\n` +
    'The APIs keep their certificates until you confirm that:',
  'windrose fleet sync --clients-trust-ca',
)

/** What follows `fleet renew` and `fleet recover`. */
export const RENEWAL_STEPS: readonly FleetStep[] = [
  step('Bring the new certificate authority to the machines, beside the old one:', 'windrose fleet sync'),
  TELL_CLIENTS,
]

/** Returns the user's last step in a renewal. `needingOld` may have certificates of the old authority that `fleet sync` cannot renew. */
export function endRenewalStep(needingOld: readonly string[]): FleetStep {
  const next =
    needingOld.length === 0
      ? 'Let the clients of the APIs drop the old authority.'
      : `Renew those of ${formatList(needingOld, Infinity)} yourself, if they are from the old authority. Then remove that from each ca.crt.`
  return step(`The certificates are renewed. Back up this folder and each server.\n${next}`)
}

/** The step that brings a server up to date by hand, if it has no other to learn from. */
export const CATCH_UP: FleetStep = step(
  'A new server starts with gslb/ and shared/. Before resolvers learn of it, make sure that these have your DNSSEC keys and your\n' +
    'latest changes. Then repeat your drains.',
)
