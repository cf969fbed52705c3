// @ts-check
/** Divides the slow test files among machines, and among calls of jest. */
import { GROUPS, groupOf } from '../test-suites.mjs'

/** @typedef {{ group: import('../test-suites.mjs').Group, files: string[] }} Job One call of jest. */
/** @typedef {{ part: number, parts: number }} Shard The first part is 1. */

/**
 * The jobs that run these files, in the order in which they should start.
 * @param {readonly string[]} files
 * @returns {Job[]}
 */
export function makeJobs(files) {
  return GROUPS.flatMap((group) => {
    const left = files.filter((file) => groupOf(file) === group).sort()
    const jobs = []
    while (left.length > 0) jobs.push({ group, files: left.splice(0, group.filesPerJob ?? 1) })
    return jobs
  })
}

/**
 * Deals the files out like cards, so that each shard gets its part of every group. Only the names decide, so all machines agree.
 * @param {readonly string[]} files
 * @param {Shard} shard
 * @returns {string[]}
 */
export function takeShard(files, { part, parts }) {
  return makeJobs(files)
    .flatMap((job) => job.files)
    .filter((_, index) => index % parts === part - 1)
}
