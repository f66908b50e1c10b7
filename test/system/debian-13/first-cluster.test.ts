import './release.js';
import '../first-cluster.test.js';
