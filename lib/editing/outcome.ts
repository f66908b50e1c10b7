/** What the cluster does after a commit, judged against the plan. See docs/design/outcome.md. */
export type { Written } from './outcome/expectation.js';
export { Follower, type FollowerContext } from './outcome/follower.js';
export * from './outcome/outcome.js';
export { ResultLog } from './outcome/result-log.js';
export { followTrial } from './outcome/trial.js';
