/** The failed operations, with secrets masked in their exit reasons. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { historyKey } from '../../cib/cluster/history/operation.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import { exitText } from '../../cib/cluster/history/text.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { outermost, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { SecretSearch, secretsIn, type TextMask } from '../../cib/options/secret-text.js';
import type { Element } from '../../cib/xml/element.js';
import { shownFailures } from '../../lib/status/failures.js';
import { parseOperationKey } from '../../lib/status/operation-key.js';
import { ALL } from '../../lib/status/view.js';
import type { FailureView } from './view.js';

/** The executor has masked the exit reasons by the built-in names only. */
export function maskOfSecrets({ cib }: Cluster, secret: RegExp): TextMask {
  let search: SecretSearch | undefined;
  return (text) => {
    search ??= new SecretSearch().addStored(secretsIn(cib.child('configuration'), secret));
    return search.everywhere(text);
  };
}

export function failureViews(cluster: PresentCluster, hide: TextMask): FailureView[] {
  const failures = shownFailures(cluster, { onlyNodes: ALL, onlyResources: ALL });
  if (failures.length === 0) return [];
  const services = new Map(primitivesOf(cluster).map((each) => [withoutInstance(each.id), outermost(each).id]));
  return failures
    .flatMap((operation) => failureView(operation, hide))
    .map((failure) => ({ ...failure, service: services.get(withoutInstance(failure.resource)) }));
}

function failureView(operation: Element, hide: TextMask): FailureView[] {
  const key = parseOperationKey(historyKey(operation));
  if (!key) return [];
  const node = operation.get('uname') ?? '';
  const { exit, reason, time } = readEntry(operation);
  return [
    {
      id: `${historyKey(operation)}@${node}`,
      resource: key.resource,
      node,
      task: key.task,
      result: exitText(exit),
      ...(reason && { reason: hide(reason) }),
      ...(time > 0 && { time }),
    },
  ];
}
