/**
 * The entry point of the library's bundle. Importing here what an edit and its plan load on demand puts that code into
 * one chunk. Node.js would otherwise load hundreds, which takes longer than the plan (bench/library.mjs).
 */
import '../../lib/clients/cib/file.js';
import '../../lib/clients/cib/live.js';
import '../../lib/editing/transaction/plan.js';
import '../../lib/prediction/audit-text.js';
import '../../lib/prediction/exposure.js';
import '../../lib/prediction/infrastructure.js';
import '../../lib/scheduler/schedule.js';
import '../../shell/answer/answer.js';
import '../../shell/levels/configure/paths/stage.js';
import '../../shell/change/plans.js';
import '../../shell/library/transaction.js';
import '../../shell/preferences/preferences.js';

export * from '../../shell/library/index.js';
