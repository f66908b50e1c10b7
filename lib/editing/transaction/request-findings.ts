import type { Request } from '../../../cib/operations/request.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { Environment } from '../../os/environment.js';
import type { Problem } from '../checks/finding.js';
import { advisoryChecks, defaultChecks } from '../checks/settings.js';
import { byRequest, changeBy } from './change.js';
import { verdictOn } from './findings.js';

/** The problems that a request would add to the configuration, without the checks of single objects. */
export async function findingsOfRequest(
  client: CibClient,
  request: Request,
  env: Environment,
  now: () => Date,
): Promise<readonly Problem[]> {
  const change = await changeBy(client, byRequest(request, now)).catch(ignoreCibError);
  const checks = { ...advisoryChecks(defaultChecks(env), undefined), frequency: 'never' } as const;
  const verification = change && (await verdictOn(client, change.edits, { now, checks }).catch(ignoreCibError));
  return verification?.findings ?? [];
}
