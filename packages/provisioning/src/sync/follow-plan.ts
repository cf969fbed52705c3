import { asFailure, CommandFailure, printNote, progress } from '@windrose/terminal'
import { formatAge } from '@windrose/text'
import { machineOf } from '../folder/member.ts'
import type { FolderMember } from '../folder/read-folder.ts'
import { sideBySide } from '../remote/inspect-machine.ts'
import { type FleetStep, type Task, titleOf } from '../steps/step.ts'
import type { SyncPlan } from './plan.ts'
import type { TaskRunner } from './task-runner.ts'

/**
 * Does the tasks in order, adds each step that it gets past to `passed`, and returns the failures. The first failure ends the run, with
 * two exceptions: a stolen key or token must not stay valid on the other machines, and a member that was broken before must not keep a dead one
 * from being replaced.
 */
export async function followPlan(
  plan: SyncPlan,
  runner: Pick<TaskRunner, 'carryOut'>,
  passed: FleetStep[],
): Promise<readonly CommandFailure[]> {
  const tasks = plan.steps.filter(({ task }) => task !== undefined)
  const failures = new Map<FolderMember, CommandFailure>()
  // The zone is changed on the model, and only for new servers that work.
  const needed = plan.serving
    .filter((machine) => machine === plan.model || machine.phase === 'joining')
    .map(({ member }) => member)
  const isSpare = (member: FolderMember): boolean => plan.findings.unwell.includes(member) && !needed.includes(member)
  const mustStop = (task: Task): boolean =>
    !(task.kind === 'tokens' || (task.kind === 'tell' && task.membershipUpdate.change.joins === undefined)) &&
    failures.keys().some((member) => !isSpare(member) || !FOR_JOINING.includes(task.kind))
  for (const step of plan.steps) {
    const { task } = step
    if (task !== undefined) {
      if (mustStop(task)) break
      printNote(`[${tasks.indexOf(step) + 1}/${tasks.length}] ${titleOf(step)}`)
      const machines = task.machines.filter((member) => !failures.has(member))
      // A new fleet answers nobody yet, and its first server would send tickets while it waits for the others.
      const isFounding = task.kind === 'set up' && plan.model === undefined
      for (const group of isFounding ? [machines] : machines.map((member) => [member])) {
        const outcomes = await sideBySide(group, (member) => attempt(runner, task, member))
        for (const [i, failure] of outcomes.entries()) if (failure !== undefined) failures.set(group[i]!, failure)
        if (mustStop(task)) return [...failures.values()]
      }
    }
    if (!task?.machines.some((member) => failures.has(member))) passed.push(step)
  }
  return [...failures.values()]
}

const FOR_JOINING: readonly Task['kind'][] = ['tell', 'start', 'set up', 'reach', 'restart', 'await', 'publish']

async function attempt(
  runner: Pick<TaskRunner, 'carryOut'>,
  task: Task,
  member: FolderMember,
): Promise<CommandFailure | undefined> {
  const name = machineOf(member)
  const startedAt = performance.now()
  progress(`working on ${name}`)
  try {
    await runner.carryOut(task, member)
    printNote(`      ${name}: done in ${formatAge(performance.now() - startedAt)}`)
    return undefined
  } catch (error) {
    const { message, code } = asFailure(error)
    printNote(`      ${name}: failed`)
    return new CommandFailure(`stopped at ${name}: ${message}\n  Correct the cause, and run this again.`, code)
  }
}
