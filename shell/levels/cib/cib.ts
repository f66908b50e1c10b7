import { CONFIRM } from '../configure/confirm.js';
import { level } from '../define.js';
import { CIBSTATUS_LEVEL } from '../sublevels.js';
import { COMMIT, REBASE } from './commit.js';
import { LOG } from './log.js';
import { DISMISS, REDO } from './redo.js';
import { DELETE, IMPORT, NEW, RESET, USE } from './shadows.js';
import { DIFF, SHOW } from './show.js';
import { LIST, STATUS } from './status.js';
import { UNDO } from './undo.js';

export const CIB = level({
  name: 'cib',
  actsLive: false,
  summary: 'Shadow copies and the history of the configuration',
  help: 'A shadow copy is a working copy of the CIB: edit it, compare it, then commit or discard it. While one is in use, the prompt names it and every command works on it. The history shows each change of the live CIB with its time and user, and can revert single changes.',
  entries: [
    NEW,
    USE,
    RESET,
    STATUS,
    REBASE,
    COMMIT,
    CONFIRM,
    DIFF,
    LIST,
    DELETE,
    IMPORT,
    LOG,
    SHOW,
    REDO,
    DISMISS,
    UNDO,
    CIBSTATUS_LEVEL,
  ],
});
