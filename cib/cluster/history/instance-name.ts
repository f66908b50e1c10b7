/** The state that a node's history records for a resource name; undefined if it has no such entry. */
export type RecordedState = 'active' | 'stopped' | undefined;

/**
 * The name by which a node and its agent know an instance of an anonymous clone. That is the plain name, unless the
 * instance was started under its numbered name while the clone was unique.
 */
export function instanceName(plain: string, numbered: string, stateOf: (name: string) => RecordedState): string {
  const plainState = stateOf(plain);
  const numberedState = stateOf(numbered);
  if (numberedState === undefined) return plain;
  if (plainState === undefined) return numbered;
  return plainState === 'stopped' && numberedState === 'active' ? numbered : plain;
}
