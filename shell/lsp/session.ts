import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { SILENT } from '../console.js';
import { CONFIGURE } from '../levels/configure/configure.js';
import { Session } from '../session.js';
import type { ParseContext } from '../syntax/kind.js';

/** Gives the completer and the highlighter a session in `configure`, on the configuration of source files. */
export class SourceSession extends Session {
  constructor(
    parent: Session,
    private readonly configuration: Workspace,
    private readonly context: ParseContext,
  ) {
    super(parent.env, SILENT, parent.options, parent.host, parent.now);
    this.stack.push(...parent.stack.slice(0, 1), CONFIGURE);
  }

  override async cib(): Promise<CibClient> {
    throw new CibError('ENOTCONN');
  }

  override async workspace(): Promise<Workspace> {
    return this.configuration;
  }

  override get openWorkspace(): Workspace {
    return this.configuration;
  }

  override get parseContext(): ParseContext {
    return this.context;
  }
}
