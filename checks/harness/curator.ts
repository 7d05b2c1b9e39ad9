/** The jars of Debian's libcurator-recipes-java and its dependencies. */
export const CURATOR_JARS = [
  ...['curator-recipes', 'curator-framework', 'curator-client', 'zookeeper', 'zookeeper-jute'],
  ...['guava', 'slf4j-api', 'slf4j-nop', 'netty-all', 'metrics-core', 'snappy-java'],
].map((name) => `/usr/share/java/${name}.jar`);
