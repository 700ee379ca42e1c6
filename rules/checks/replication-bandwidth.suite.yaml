rule: DRP-001
reports:
  - case: at the limits
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, complete: yes }
    state: passed
    says: 'needs at least'
  - case: sized by the writes
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, minimumBitsPerSecond: 0, requiredBitsPerSecond: 1Gbit/s, complete: yes }
    state: passed
    says: 'which require'
  - case: more writes than bandwidth
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, complete: yes, writeBitsPerSecond: 1001Mbit/s }
    state: failed
    says: 'exceed'
  - case: no headroom
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1300Mbit/s, complete: yes, writeBitsPerSecond: 1Gbit/s }
    state: failed
    says: 'headroom'
  - case: below the minimum
    facts:
      - LinkLoad: { linkBitsPerSecond: 999Mbit/s, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, complete: yes }
    state: failed
    says: 'needs at least'
  - case: writes not specified
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, complete: no }
    state: question
  - case: an average above the link
    facts:
      - LinkLoad: { linkBitsPerSecond: 500Mbit/s, averageBitsPerSecond: 400Mbit/s, requiredBitsPerSecond: 520Mbit/s }
    state: failed
    says: 'Average writes'
  - case: an average that just fits
    facts:
      - LinkLoad: { linkBitsPerSecond: 520Mbit/s, averageBitsPerSecond: 400Mbit/s, requiredBitsPerSecond: 520Mbit/s }
    state: question
  - case: a threefold margin
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, writeLimitBytesPerSecond: 91MB/s, plannedMargin: 3 }
    state: passed
    says: 'Holds while peak writes stay below 91 MB/s'
  - case: an ample link for a known average
    facts:
      - LinkLoad: { linkBitsPerSecond: 10Gbit/s, highestPeakBytesPerSecond: 500MB/s, steadyBytesPerSecond: 1MB/s, plannedMargin: 20 }
    state: passed
    says: 'likely to write. The RPO shown is for steady writes of 1 MB/s'
  - case: an ample link
    facts:
      - LinkLoad: { linkBitsPerSecond: 10Gbit/s, writeLimitBytesPerSecond: 500MB/s, plannedMargin: 20 }
    state: passed
    says: 'far more than these VMs are likely to write'
  - case: a fast link with many VMs
    facts:
      - LinkLoad: { linkBitsPerSecond: 10Gbit/s, writeLimitBytesPerSecond: 916MB/s, plannedMargin: 19 }
    state: passed
    says: 'Holds while peak writes stay below 916 MB/s'
  - case: a link that one VM can fill
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, writeLimitBytesPerSecond: 91MB/s, plannedMargin: 180 }
    state: passed
    says: 'Holds while peak writes stay below 91 MB/s'
  - case: a smaller margin
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Gbit/s, plannedMargin: 2.9 }
    state: question
  - case: an average that fills the link
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 100Mbit/s, leastBitsPerSecond: 130Mbit/s }
    state: failed
    says: 'never catches up'
  - case: an average without headroom
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 99Mbit/s, leastBitsPerSecond: 130Mbit/s }
    state: failed
    says: 'require 130 Mbit/s'
  - case: an average with headroom, and a peak that fits
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 76Mbit/s, leastBitsPerSecond: 100Mbit/s, complete: yes }
    state: passed
    says: 'without a backlog'
  - case: a peak of known duration
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, complete: yes, writeBitsPerSecond: 126Mbit/s, backlogBytes: 5GB, peakSeconds: 30m }
    state: passed
    says: 'builds a backlog of 5 GiB'
  - case: a peak of unknown duration
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, complete: yes, writeBitsPerSecond: 126Mbit/s, backlogBytes: 8GB, peakSeconds: 45m, longestPeakSeconds: 45m }
    state: passed
    says: 'at most 45 min; the RPO shown is for such a peak'
  - case: more tolerance than the changes of a day need
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, complete: yes, writeBitsPerSecond: 126Mbit/s, backlogBytes: 8GB, peakSeconds: 46m, longestPeakSeconds: 16h }
    state: passed
    says: 'for a peak of 46 min'
  - case: only the average
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, steadyBytesPerSecond: 2MB/s, highestPeakBytesPerSecond: 11MB/s }
    state: passed
    says: 'below 11 MB/s'
  - case: only the average, and no margin for a peak
    facts:
      - LinkLoad: { linkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 170Mbit/s, sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, steadyBytesPerSecond: 2MB/s }
    state: question
    says: 'how long does it last'
silent:
  - case: link not specified
    facts:
      - LinkLoad: { linkBitsPerSecond: 0, minimumBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, complete: yes }
