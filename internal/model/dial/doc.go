package dial
