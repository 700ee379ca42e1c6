package io.faultline.coordination;

/// Tells the other servers that something in the database has changed, so that they can update open pages.
///
/// A notification is only a hint to read the database. It carries an ID and no data, and it is lost while a server
/// is disconnected, so every listener must be able to catch up. The publishing server is not notified.
public interface ChangeFeed {
    /// The feed of a server that has its database to itself.
    ChangeFeed NONE = new ChangeFeed() {
        @Override
        public void publish(String topic, String key) {}

        @Override
        public void subscribe(String topic, Listener listener) {}
    };

    /// Receives the changes of one topic. All listeners share one thread, which they must not hold up.
    interface Listener {
        void changed(String key);

        /// Called after the connection was made again: any number of changes may have been missed.
        void catchUp();
    }

    /// Notifies the other servers when the current transaction commits, or at once if there is none.
    ///
    /// @param topic a name without spaces
    /// @param key at most 7,000 bytes
    void publish(String topic, String key);

    /// Adds a listener for as long as the server runs.
    void subscribe(String topic, Listener listener);
}
