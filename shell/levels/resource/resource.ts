import { level } from '../define.js';
import { META, PARAM, UTILIZATION } from './attributes.js';
import { CLEANUP, REFRESH } from './cleanup.js';
import { FAILCOUNT } from './failcount.js';
import { LOGS } from './logs.js';
import { MAINTENANCE, MANAGE, UNMANAGE } from './manage.js';
import { BAN, CLEAR, MOVE } from './move.js';
import { RELOCATE } from './relocate.js';
import { DEMOTE, PROMOTE, RESTART, START, STOP } from './role.js';
import { SECRET } from './secret.js';
import { CONSTRAINTS, LOCATE, OPERATIONS, SCORES, STATUS } from './status.js';
import { TRACE, UNTRACE } from './trace.js';
import { WHY } from './why.js';

export const RESOURCE = level({
  name: 'resource',
  edits: true,
  summary: 'Resource management: start, stop, move, clean up',
  help: 'Controls the configured resources and shows their status. Each change is committed at once. A <rsc> is an id, a tag or a glob pattern.',
  entries: [
    STATUS,
    START,
    STOP,
    RESTART,
    PROMOTE,
    DEMOTE,
    MANAGE,
    UNMANAGE,
    MAINTENANCE,
    MOVE,
    BAN,
    CLEAR,
    RELOCATE,
    CLEANUP,
    REFRESH,
    PARAM,
    META,
    UTILIZATION,
    SECRET,
    FAILCOUNT,
    LOCATE,
    WHY,
    LOGS,
    OPERATIONS,
    CONSTRAINTS,
    SCORES,
    TRACE,
    UNTRACE,
  ],
});
