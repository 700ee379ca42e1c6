package io.faultline.course.guests;

import java.net.InetAddress;
import java.net.UnknownHostException;

/// Whether guest access is on until an instructor changes it.
record GuestDefault(boolean enabled) {

    /// Allows guests only on a server that no other computer can reach.
    ///
    /// @param address the address that the server listens on; empty for all addresses
    /// @param proxy the reverse proxy; empty for none
    static GuestDefault of(String address, String proxy) {
        try {
            return new GuestDefault(proxy.isBlank()
                    && !address.isBlank()
                    && InetAddress.getByName(address).isLoopbackAddress());
        } catch (UnknownHostException unknown) {
            return new GuestDefault(false);
        }
    }
}
