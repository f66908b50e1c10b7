/** The secrets that the CIB manager replicates. See docs/design/secrets.md. */
import type { SecretRequest, StoredSecret } from '../../../cib/operations/request.js';
import type { CibClient } from './client.js';

/** The reply to `get` and `list`. */
export interface SecretsReply {
  /** Absent while each node uses its own files. The reply to `list` has empty values. */
  readonly secrets?: readonly StoredSecret[];
  /** The nodes whose files have missed a change of the resource's secrets under 0.8.0. */
  readonly outdatedOn?: readonly string[];
}

/** @throws CibError `EACCES` unless root or hacluster asks for values */
export async function readSecrets(client: CibClient, secret: SecretRequest): Promise<SecretsReply> {
  return JSON.parse(await client.queryText({ operation: 'secret', secret })) as SecretsReply;
}

/** @throws CibError, as for a change of the configuration */
export async function changeSecrets(client: CibClient, secret: SecretRequest): Promise<void> {
  await client.call({ operation: 'secret', secret });
}
