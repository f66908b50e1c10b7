import { CibError } from '../../../cib/result/error.js';
import { commitNothing } from '../../change/commit.js';
import { reportingOf } from '../../change/options.js';
import { saysYes } from '../../questions.js';
import type { Session } from '../../session.js';
import { level } from '../define.js';
import { AUDIT } from '../root/audit.js';
import { TEST } from '../root/test.js';
import { secretNames } from '../secrets.js';
import { CIB_LEVEL, CIBSTATUS_LEVEL, HISTORY_LEVEL, RA_LEVEL } from '../sublevels.js';
import { APPLY } from './apply.js';
import { BLAME } from './blame.js';
import { CHANGES, stagedDiff } from './changes.js';
import { COMMIT, commitEdits } from './commit.js';
import { CONFIRM, ROLLBACK } from './confirm.js';
import { COPY } from './copy.js';
import { DEFAULT_TIMEOUTS } from './default_timeouts.js';
import { DELETE } from './delete.js';
import { EDIT } from './edit.js';
import { ERASE } from './erase.js';
import { FILTER } from './filter.js';
import { GET_PROPERTY } from './get_property.js';
import { GRAPH } from './graph.js';
import { IMPACT } from './impact.js';
import { INTERNAL } from './internal.js';
import { LOAD } from './load.js';
import { MODGROUP } from './modgroup.js';
import { MONITOR } from './monitor.js';
import { OBJECTS } from './objects.js';
import { PLAN } from './plan.js';
import { REBASE } from './rebase.js';
import { REFRESH } from './refresh.js';
import { RENAME } from './rename.js';
import { RESUME } from './resume.js';
import { RSCTEST } from './rsctest.js';
import { SAVE } from './save.js';
import { SCHEMA } from './schema.js';
import { SET, UNSET } from './set.js';
import { SHOW } from './show.js';
import { SIMULATE } from './simulate.js';
import { REDO, UNDO } from './undo.js';
import { UPGRADE } from './upgrade.js';
import { VALIDATE_ALL } from './validate_all.js';
import { VERIFY } from './verify.js';
import { XPATH } from './xpath.js';

export const CONFIGURE = level({
  name: 'configure',
  edits: true,
  summary: 'Cluster configuration',
  help: 'Defines, edits and shows nodes, resources, constraints and properties in crm syntax. Edits are staged until `commit` writes them to the CIB as one change; a single command given from another level, or from a script, is committed at once.',
  entries: [
    SHOW,
    GET_PROPERTY,
    EDIT,
    FILTER,
    SET,
    UNSET,
    XPATH,
    UNDO,
    REDO,
    CHANGES,
    BLAME,
    ...OBJECTS,
    MONITOR,
    MODGROUP,
    DELETE,
    RENAME,
    COPY,
    ERASE,
    DEFAULT_TIMEOUTS,
    VERIFY,
    VALIDATE_ALL,
    SIMULATE,
    RSCTEST,
    GRAPH,
    PLAN,
    IMPACT,
    AUDIT,
    TEST,
    COMMIT,
    CONFIRM,
    ROLLBACK,
    REBASE,
    REFRESH,
    RESUME,
    LOAD,
    APPLY,
    SAVE,
    SCHEMA,
    UPGRADE,
    ...INTERNAL,
    {
      name: 'assist',
      summary: 'Assistants for multi-step configuration changes',
      load: async () => (await import('../assist/assist.js')).ASSIST,
    },
    CIB_LEVEL,
    CIBSTATUS_LEVEL,
    HISTORY_LEVEL,
    RA_LEVEL,
    {
      name: 'template',
      summary: 'Configuration templates',
      load: async () => (await import('../template/template.js')).TEMPLATE_LEVEL,
    },
  ],
  enter: async (session) => {
    try {
      await session.workspace();
    } catch (error) {
      // `help` and `show` work on a stopped node, and the other commands report the error themselves.
      if (error instanceof CibError && error.code === 'ENOTCONN') return;
      throw error;
    }
    if (session.canAsk && !session.openWorkspace?.isChanged) {
      const { reportSavedEdits } = await import('../../drafts/offer.js');
      await reportSavedEdits(session);
    }
  },
  leave,
});

async function askToCommit(session: Session): Promise<boolean> {
  const { openWorkspace: workspace } = session;
  if (workspace) session.hint(await stagedDiff(session, workspace, await secretNames(session)));
  return session.ask('There are changes pending. Do you want to commit them?');
}

/** A single edit that changes nothing reaches no commit, but --if-plan, --follow and a pending trial still concern it. */
async function concludeIdleEdit(session: Session): Promise<void> {
  const { options, change, wasConfiguring, line } = session;
  if (change.editedLevel !== 'configure' || wasConfiguring || line > 0 || change.has('admitted')) return;
  const client = await session.cib();
  if (options.ifPlan !== undefined || reportingOf(session) === 'follow') await commitNothing(session, client);
  else if (client.backend === 'live' && !change.has('changed'))
    await (await import('../../change/other-trial.js')).relyOnCluster(session, client);
}

async function leave(session: Session, isSingleCommand: boolean, acceptsInterruption = false): Promise<boolean> {
  let ok = true;
  if (session.openWorkspace?.isChanged) {
    const shouldAsk = !isSingleCommand && session.canAsk;
    if (session.commitWithheld && (!shouldAsk || saysYes(session.options))) {
      ok = session.commitWithheld !== 'failed';
      const problem = `the staged edits were not committed, because \`commit\` ${session.commitWithheld}`;
      if (!ok) session.answer?.failWith('refused');
      session.say(ok ? 'warning' : 'error', problem);
    } else if (!shouldAsk || (await askToCommit(session))) {
      // Journal this as a commit, not as the script's last command, which may have changed nothing.
      if (!isSingleCommand) session.messages.command = 'configure.commit';
      ok = await commitEdits(session, { force: session.options.force, acceptsInterruption });
    }
    // Save the edits as a draft, whether the commit was declined or failed.
    if (shouldAsk && session.openWorkspace?.isChanged) {
      const { saveEdits } = await import('../../drafts/offer.js');
      await saveEdits(session);
    }
  } else await concludeIdleEdit(session);
  session.dropWorkspace();
  return ok;
}
