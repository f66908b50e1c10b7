import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../clients/cib/client.js';
import type { CommandResult } from '../command/command.js';
import type { Context } from '../command/context.js';

/** A tool's failure, with its error lines and exit status. */
export class Failure extends Error {
  constructor(readonly outcome: CommandResult<never>) {
    super(outcome.errors?.join('\n') ?? '');
  }
}

/**
 * Open the CIB for a tool.
 * @throws Failure with `program` as the prefix of its message
 */
export async function connect(context: Context, program: string): Promise<CibClient> {
  try {
    return await context.cib();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new Failure({
      exit: error.rc.exit,
      errors: [`${program}: Could not connect to the CIB: ${error.rc.description}`, ...error.details],
    });
  }
}
