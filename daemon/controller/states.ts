/** The states of a controller, by the names that `crmadmin` and the log use. */
export type ControllerState =
  /** Not yet in the controllers' process group. */
  | 'S_STARTING'
  /** Waiting to join a DC. */
  | 'S_PENDING'
  | 'S_ELECTION'
  /** Joined; another node is the DC. */
  | 'S_NOT_DC'
  /** DC: claiming the CIB, and waiting for nodes to write their resource history. */
  | 'S_INTEGRATION'
  /** DC: recording the joined nodes in the CIB. */
  | 'S_FINALIZE_JOIN'
  /** DC: a transition is due, or being calculated. */
  | 'S_POLICY_ENGINE'
  /** DC: executing a transition. */
  | 'S_TRANSITION_ENGINE'
  /** DC: the scheduler has nothing to do. */
  | 'S_IDLE'
  | 'S_STOPPING';

/** A DC can be deposed, resign or shut down at any time. */
const END_OF_TERM = ['S_PENDING', 'S_ELECTION', 'S_STOPPING'] as const;

/** The legal successors of each state. */
export const TRANSITIONS: Readonly<Record<ControllerState, readonly ControllerState[]>> = {
  S_STARTING: ['S_PENDING', 'S_STOPPING'],
  S_PENDING: ['S_ELECTION', 'S_NOT_DC', 'S_STOPPING'],
  S_ELECTION: ['S_PENDING', 'S_INTEGRATION', 'S_STOPPING'],
  S_NOT_DC: ['S_PENDING', 'S_ELECTION', 'S_STOPPING'],
  S_INTEGRATION: ['S_FINALIZE_JOIN', ...END_OF_TERM],
  S_FINALIZE_JOIN: ['S_POLICY_ENGINE', 'S_INTEGRATION', ...END_OF_TERM],
  S_POLICY_ENGINE: ['S_TRANSITION_ENGINE', 'S_INTEGRATION', ...END_OF_TERM],
  S_TRANSITION_ENGINE: ['S_IDLE', 'S_POLICY_ENGINE', 'S_INTEGRATION', ...END_OF_TERM],
  S_IDLE: ['S_POLICY_ENGINE', 'S_INTEGRATION', ...END_OF_TERM],
  S_STOPPING: [],
};

/** A controller is in one of these exactly while it is the DC. */
export const DC_STATES: ReadonlySet<ControllerState> = new Set([
  'S_INTEGRATION',
  'S_FINALIZE_JOIN',
  'S_POLICY_ENGINE',
  'S_TRANSITION_ENGINE',
  'S_IDLE',
]);
