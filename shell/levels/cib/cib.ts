import { CONFIRM } from '../configure/confirm.js';
import { level } from '../define.js';
import { CIBSTATUS_LEVEL } from '../sublevels.js';
import { COMMIT, REBASE } from './commit.js';
import { EXPORT, IMPORT } from './files.js';
import { LOG } from './log.js';
import { PLAN } from './plan.js';
import { ACCEPT, DISMISS, REDO } from './redo.js';
import { RESTORE } from './restore.js';
import { DELETE, NEW, RESET, USE } from './shadows.js';
import { DIFF, SHOW } from './show.js';
import { LIST, STATUS } from './status.js';
import { UNDO } from './undo.js';

export const CIB = level({
  name: 'cib',
  summary: 'Shadow copies and the history of the configuration',
  help: 'A shadow copy is a working copy of the CIB: edit it, review it with `plan`, then commit or discard it. While one is in use, the prompt names it and every command works on it. The history shows each change of the live CIB with its time and user, and can revert a single change or go back to any revision.',
  entries: [
    NEW,
    USE,
    RESET,
    STATUS,
    REBASE,
    PLAN,
    COMMIT,
    CONFIRM,
    DIFF,
    LIST,
    DELETE,
    EXPORT,
    IMPORT,
    LOG,
    SHOW,
    REDO,
    DISMISS,
    ACCEPT,
    UNDO,
    RESTORE,
    CIBSTATUS_LEVEL,
  ],
});
