/** Another command's pending trial. */
export { isTrialPending, refuseDuringTrial, relianceWarning, versionsOfTrial } from './trial/pending.js';
