/** Another command's pending trial. */
export { isTrialPending, refuseDuringTrial, relianceWarning } from './trial/pending.js';
