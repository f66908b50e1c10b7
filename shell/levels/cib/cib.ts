import { CONFIRM } from '../configure/confirm.js';
import { level } from '../define.js';
import { COMMIT, REBASE } from './commit.js';
import { LOG } from './log.js';
import { DISMISS, REDO } from './redo.js';
import { DELETE, IMPORT, NEW, RESET, USE } from './shadows.js';
import { DIFF, SHOW } from './show.js';
import { LIST, STATUS } from './status.js';
import { UNDO } from './undo.js';

export const CIB = level({
  name: 'cib',
  summary: 'Shadow copies and the history of the configuration',
  help: 'A shadow copy is a CIB to try things on: made from that of the cluster, edited, compared, and committed or thrown away. While one is in use, the prompt names it and every command works on it. The history tells what changed in the CIB of the cluster, when and by whom, and takes back single changes.',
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
    {
      name: 'cibstatus',
      summary: 'What if: change the status, see what the cluster would do',
      load: async () => (await import('../cibstatus/cibstatus.js')).CIBSTATUS,
    },
  ],
});
